<!-- What could stop a page, grouped by cause, each with its effects and the next step. -->
<script lang="ts">
  import { DoctorSeverity, type DoctorGroup } from '$proto/doctor_pb';
  import type { Snippet } from 'svelte';
  import { local, moment } from '../../api/time';
  import { capitalise, count } from '../../api/words';
  import Icon from '../../parts/Icon.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { findings, isConfiguration, remedy } from './findings';

  interface Props {
    title: string;
    hide?: (group: DoctorGroup) => boolean;
    serversFirst?: boolean; // among findings of the same severity
    action?: Snippet<[DoctorGroup]>; // for a finding that no other screen fixes
    children?: Snippet;
  }
  const { title, hide, serversFirst = false, action, children }: Props = $props();
  let limit = $state(5);
  const open = $state<Record<string, boolean>>({});
  const rank = (group: DoctorGroup) => +(isConfiguration(group) === serversFirst) + (group.startsAt ? 2 : 0);
  const list = $derived(
    $findings.data?.groups
      .filter((group) => !hide?.(group))
      .sort((a, b) => b.severity - a.severity || rank(a) - rank(b)),
  );
</script>

<section class="card" aria-label={title}>
  <header>
    <h2>{title}</h2>
    {#if list?.length}<span class="count">{list.length}</span><small class="end wide">
        Grouped by cause, worst first
      </small>{/if}
  </header>
  <Problem text={$findings.error} />
  {#if list}
    <ul class="list">
      {#each list.slice(0, limit) as group (group.cause)}
        {const { cause, effects, startsAt } = $derived(group)}
        {const critical = $derived(group.severity === DoctorSeverity.CRITICAL)}
        {const fix = $derived(remedy(group))}
        <li class="wrap">
          <span class={['tile', critical ? 'fire' : 'warn']}>
            <Icon name={group.finding?.user && critical ? 'mute' : 'warning'} />
          </span>
          <span class="grow">
            <b>{capitalise(group.summary)}</b>
            <small>
              {[
                critical ? 'Critical' : 'Warning',
                effects.length ? count(effects.length, 'effect') : group.finding?.user && group.finding.subject,
                startsAt && `from ${local(moment(startsAt))}`,
              ]
                .filter(Boolean)
                .join(' · ')}
            </small>
          </span>
          <span class="row">
            {#if fix}<a class="button compact" href={fix[1]}>{fix[0]}</a>{:else}{@render action?.(group)}{/if}
            <button class="compact plain" aria-expanded={!!open[cause]} onclick={() => (open[cause] = !open[cause])}>
              Details<Icon name={open[cause] ? 'up' : 'down'} />
            </button>
          </span>
          {#if open[cause]}
            <div class="effects">
              {#each effects as effect (effect)}<small>{capitalise(effect)}</small>{/each}
              <p>
                <b>Next step:</b>
                {#each group.fix.split('`') as piece, i (i)}{#if i % 2}<code>{piece}</code>{:else}{piece}{/if}{/each}
              </p>
            </div>
          {/if}
        </li>
      {:else}
        <li class="dim">No problems found in schedules, contact methods, providers or the cluster.</li>
      {/each}
    </ul>
    {#if list.length > limit}<footer>
        <button class="compact" onclick={() => (limit += 50)}>Show more</button>
      </footer>{/if}
    {@render children?.()}
  {/if}
</section>

<style>
  .wrap {
    row-gap: 0.5rem;
  }
  .grow {
    flex-basis: 13rem;
  }
  .row,
  .effects {
    margin-left: 2.75rem;
  }
  .effects {
    display: grid;
    gap: 0.25rem;
    width: 100%;
    padding-left: 0.75rem;
    border-left: 2px solid var(--line);
    font-size: var(--small);
  }
</style>
