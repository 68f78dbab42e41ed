<!-- What is broken, recovered and unknown. Each group opens by team. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { MediaQuery } from 'svelte/reactivity';
  import type { OutageService, OutageSummary } from '$proto/alert_pb';
  import { numberOf } from '../../api/incident';
  import { moment, wallClock } from '../../api/time';
  import { headlineOf } from '../../api/triggered';
  import { count } from '../../api/words';
  import Icon from '../../parts/Icon.svelte';
  import Name from '../../parts/Name.svelte';
  import Status from '../alerts/Status.svelte';
  import Teams from './Teams.svelte';

  interface Props {
    summary: OutageSummary;
    onchange?: () => void;
    note?: Snippet; // ends the broken services
  }
  const { summary, onchange, note }: Props = $props();
  const FEW = 3; // services
  const desktop = new MediaQuery('min-width: 64rem');
  const groups = $derived([
    { name: 'Broken', tone: 'fire', icon: 'diamond', group: summary.broken },
    { name: 'Recovered', tone: 'ok', icon: 'check', group: summary.recovered },
    { name: 'Unknown', tone: 'warn', icon: 'help', group: summary.unknown },
  ] as const);
  const isSmall = $derived(groups.reduce((sum, { group }) => sum + (group?.services.length ?? 0), 0) < FEW);
  // The alerts of a small incident are in view at once. When it grows, they make room for the other groups.
  const chosen: Record<string, boolean> = $state({});
  const isOpen = (name: string): boolean => chosen[name] ?? (name === 'Broken' && isSmall && !summary.endedAt);
  function toggle(click: Event, name: string): void {
    click.preventDefault();
    chosen[name] = !isOpen(name);
  }

  function factsOf({ alertCount, waiting, stale, expired, unmonitored, since }: OutageService): string {
    const facts = [
      alertCount > 1 && count(alertCount, 'alert'),
      alertCount > 1 && waiting && `${waiting} waiting`,
      stale && `${stale} stale`,
      expired && `${expired} expired`,
    ];
    const time = `since ${wallClock(moment(since))}`;
    return unmonitored ? `unmonitored ${time}` : [...facts, time].filter(Boolean).join(' · ');
  }
</script>

{#snippet service(one: OutageService)}
  <a class="link" href={one.alertCount > 1 ? `/alerts?service=${one.service}` : `/services/${one.service}`}>
    <Name kind="service" id={one.service} />
  </a>
  <span class="dim">{factsOf(one)}</span>
  {#each one.alerts as alert (alert.id)}
    <div class="row alert">
      <a class="grow two" href="/alerts/{numberOf(alert.id)}"><bdi>{headlineOf(alert)}</bdi></a>
      <Status {alert} />
    </div>
  {/each}
{/snippet}

<div class="parts">
  <div class="groups">
    {#each groups as { name, tone, icon, group } (name)}
      {#if group?.description}
        <details open={isOpen(name)}>
          <summary onclick={(click) => toggle(click, name)}>
            <Icon name={icon} class={tone} />
            <span class="grow"><b class={tone}>{name}:</b> <bdi>{group.description}</bdi></span>
            <Icon name="down" />
          </summary>
          {#if isOpen(name)}
            <Teams services={group.services} label="{name} services" {onchange} children={service} />
            <div class="notes">
              {#if name === 'Broken'}{@render note?.()}
              {:else if name === 'Unknown'}
                {#each summary.sources as { heartbeat, title } (heartbeat)}
                  <small><a href="/heartbeats/{heartbeat}">View the heartbeat of <bdi>{title}</bdi></a></small>
                {/each}
              {/if}
            </div>
          {/if}
        </details>
      {:else if name === 'Broken'}
        <p><Icon name="circle" class="dim" /><span><b>Broken:</b> nothing that we know of</span></p>
      {/if}
    {/each}
    {#if summary.incomplete}<p class="warn">This outage is too large to be counted in full.</p>{/if}
  </div>
  {#if desktop.current && !isSmall && summary.history.length}
    {#await import('./History.svelte') then { default: History }}<History {summary} />{:catch}
      <small>The chart could not be loaded.</small>
    {/await}
  {/if}
</div>

<style>
  .parts {
    display: flex;
    flex-wrap: wrap;
    align-items: start;
    column-gap: var(--s5);
  }
  .groups {
    flex: 1 1 20rem;
    min-width: 0;
  }
  .groups > * + * {
    border-top: 1px solid var(--line);
  }
  summary,
  p {
    display: flex;
    align-items: start;
    gap: var(--s2);
    padding-block: 0.6875rem;
  }
  :is(summary, p) > :global(.icon) {
    height: 1lh;
  }
  .alert {
    padding-left: var(--s3);
    border-left: 2px solid var(--line);
  }
  .notes:has(:global(small)) {
    padding-bottom: var(--s3);
  }
  .notes small {
    line-height: 1.5rem;
  }
</style>
