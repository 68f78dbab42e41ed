<!-- A report's figures for each team, person or service. -->
<script lang="ts">
  import type { PagerFigures } from '$proto/report_pb';
  import { duration, span } from '../../api/time';
  import Name from '../../parts/Name.svelte';
  import Person from '../../parts/Person.svelte';
  import type { LinkTo } from './report';

  interface Props {
    title: string;
    of: 'team' | 'service' | 'user';
    rows: PagerFigures[];
    daily: boolean;
    linkTo: LinkTo;
  }
  const { title, of, rows, daily, linkTo }: Props = $props();
  const ROWS = 10,
    STEP = 200;
  let limit = $state(ROWS);
  const columns: [label: string, figure: string, value: (row: PagerFigures) => string | number | undefined][] = $derived([
    ['Pages', 'pages', (row) => row.pages],
    ['Off-hours', 'after_hours', (row) => row.afterHours],
    ['At night', 'sleeping_hours', (row) => row.sleepingHours],
    ['No action', 'no_action', (row) => row.noAction],
    ['MTTA', 'acknowledged', (row) => row.timeToAcknowledge && duration(span(row.timeToAcknowledge))],
    ['MTTR', 'resolved', (row) => row.timeToResolve && duration(span(row.timeToResolve))],
    [daily ? 'Quiet days' : 'Quiet weeks', '', (row) => row.quietWeeks],
  ]);
</script>

{#if rows.length}
  <section class="card" aria-label={title}>
    <header><h2>{title}</h2></header>
    <table>
      <thead>
        <tr>
          <th>{{ team: 'Team', service: 'Service', user: 'Person' }[of]}</th>
          {#each columns as [label] (label)}<th class="num">{label}</th>{/each}
        </tr>
      </thead>
      <tbody>
        {#each rows.slice(0, limit) as row (row.name)}
          <tr>
            <th scope="row">
              {#if of === 'user'}<Person user={row.name} />
              {:else}<a href="/{of}s/{row.name}"><Name kind={of} id={row.name} /></a>{/if}
            </th>
            {#each columns as [label, figure, valueOf], i (label)}
              {const value = $derived(valueOf(row))}
              <td class={['num', !value && ['dim', { wide: i }]]} data-label={label}>
                {#if value && figure}<a class="link" href={linkTo(figure, { [of]: row.name })}>{value}</a>
                {:else}{value ?? '–'}{/if}
              </td>
            {/each}
          </tr>
        {/each}
      </tbody>
    </table>
    {#if rows.length > limit}
      <footer>
        <button class="compact" onclick={() => (limit += STEP)}>
          {rows.length > limit + STEP ? 'Show more' : `Show all ${rows.length}`}
        </button>
      </footer>
    {/if}
  </section>
{/if}

<style>
  thead .num {
    width: 10%;
  }
  .link {
    margin: -0.5rem;
    padding: 0.5rem;
  }
</style>
