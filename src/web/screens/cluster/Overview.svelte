<!-- The main settings that are in effect on the answering server, and each server's backup. -->
<script lang="ts">
  import type { ServerChecks } from '$proto/doctor_pb';
  import { duration, span } from '../../api/time';
  import Problem from '../../parts/Problem.svelte';
  import { resourceName } from '../../shell/names.svelte';
  import { me } from '../../shell/who.svelte';
  import { settings } from './clusterSettings';

  const { servers }: { servers: ServerChecks[] } = $props();
  const valueOf = (key: string) => $settings.data?.inEffect.find((setting) => setting.key === key)?.value;
  const policy = $derived($settings.data?.settings?.selfMonitoringPolicy);
  const cards = $derived({
    'Cluster settings': [
      ['Public URL', valueOf('pager.public_url') || 'Not set'],
      ['Domain', valueOf('public.name') || 'Not set'],
      ['Self-monitoring', policy ? `Pages the policy ${resourceName('policy', policy)}` : 'Pages the admins'],
      ['External heartbeat', valueOf('pager.heartbeat_url') ? 'On' : 'Off'],
    ],
    Backups: [
      ['S3 bucket', valueOf('backup.s3_url') || 'Not set'],
      ...servers.map(({ name, backupAge }) => [name, backupAge ? `${duration(span(backupAge))} ago` : 'None reported']),
    ],
  });
</script>

<Problem text={$settings.error} />
{#if $settings.data}
  <div>
    {#each Object.entries(cards) as [title, rows] (title)}
      <section class="card" aria-label={title}>
        <header>
          <h2 class="grow">{title}</h2>
          {#if me.admin}<a class="button compact" href="/cluster/settings" aria-label="Edit {title.toLowerCase()}">
              Edit
            </a>{/if}
        </header>
        <ul class="list">
          {#each rows as [label, value] (label)}<li>
              <span class="dim">{label}</span><span class="grow">{value}</span>
            </li>{/each}
        </ul>
      </section>
    {/each}
  </div>
{/if}

<style>
  div {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 24rem), 1fr));
    gap: inherit;
  }
  li {
    font-size: var(--small);
  }
  .dim {
    flex: 0 0 min(10rem, 45%);
  }
</style>
