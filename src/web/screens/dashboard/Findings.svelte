<!-- What could stop a page, each with a button or with instructions for the server's operator. -->
<script lang="ts">
  import { DoctorSeverity, type DoctorFinding } from '$proto/doctor_pb';
  import { local, moment } from '../../api/time';
  import { capitalise } from '../../api/words';
  import Dialog from '../../parts/Dialog.svelte';
  import Icon from '../../parts/Icon.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { me } from '../../shell/who.svelte';
  import { findings, remedy } from './findings';

  const { title, hide }: { title: string; hide?: (finding: DoctorFinding) => boolean } = $props();
  let limit = $state(5),
    explained = $state.raw<DoctorFinding>();
  const list = $derived($findings.data?.filter((finding) => !hide?.(finding)));
</script>

<section class="card" aria-label={title}>
  <header>
    <h2>{title}</h2>
    {#if list?.length}<span class="count">{list.length}</span>{/if}
  </header>
  <Problem text={$findings.error} />
  {#if list}
    <ul class="list">
      {#each list.slice(0, limit) as finding, i (i)}
        {const critical = $derived(finding.severity === DoctorSeverity.CRITICAL)}
        {const fix = $derived(remedy(finding))}
        <li class="wrap">
          <span class={['tile', critical ? 'fire' : 'warn']}>
            <Icon name={finding.user && critical ? 'mute' : 'warning'} />
          </span>
          <span class="grow">
            <b>{capitalise(finding.description)}</b>
            <small>
              {[
                critical ? 'Critical' : 'Warning',
                finding.subject,
                finding.startsAt && `from ${local(moment(finding.startsAt))}`,
              ]
                .filter(Boolean)
                .join(' · ')}
            </small>
          </span>
          {#if fix}<a class="button compact" href={fix[1]}>{fix[0]}</a>
          {:else if me.admin}<button class="compact" onclick={() => (explained = finding)}>How to fix</button>{/if}
        </li>
      {:else}
        <li class="dim">No problems found in schedules, contact methods, providers or the cluster.</li>
      {/each}
    </ul>
    {#if list.length > limit}<footer>
        <button class="compact" onclick={() => (limit += 50)}>Show more</button>
      </footer>{/if}
  {/if}
</section>

{#if explained}
  <Dialog title="For the server’s operator" onclose={() => (explained = undefined)}>
    <p><b>{capitalise(explained.description)}.</b></p>
    <p>
      {#each capitalise(explained.fix).split('`') as piece, i (i)}{#if i % 2}<code>
            {piece}
          </code>{:else}{piece}{/if}{/each}.
    </p>
    <p><a href="/cluster">View the cluster</a></p>
  </Dialog>
{/if}

<style>
  .wrap {
    row-gap: 0.5rem;
  }
  .grow {
    flex-basis: 13rem;
  }
  li > .compact {
    margin-left: 2.75rem;
  }
</style>
