<!-- A report's figures for each team, person or service. -->
<script lang="ts">
  import type { PagerFigures } from '$proto/report_pb';
  import { duration, span } from '../../api/time';
  import Person from '../../parts/Person.svelte';

  let { title, of, rows }: { title: string; of: 'Team' | 'Service' | 'Person'; rows: PagerFigures[] } = $props();
  const ROWS = 10, STEP = 200;
  let limit = $state(ROWS);
  const columns = Object.entries<(row: PagerFigures) => string | number | undefined>({
    'Pages': (row) => row.pages,
    'Off-hours': (row) => row.afterHours,
    'At night': (row) => row.sleepingHours,
    'No action': (row) => row.noAction,
    'MTTA': (row) => row.timeToAcknowledge && duration(span(row.timeToAcknowledge)),
    'MTTR': (row) => row.timeToResolve && duration(span(row.timeToResolve)),
    'Quiet weeks': (row) => row.quietWeeks,
  });
</script>

{#if rows.length}
  <section class="card">
    <header><h2>{title}</h2></header>
    <table>
      <thead><tr><th>{of}</th>{#each columns as [label] (label)}<th class="num">{label}</th>{/each}</tr></thead>
      <tbody>
        {#each rows.slice(0, limit) as row (row.name)}
          <tr>
            <th scope="row">
              {#if of === 'Person'}<Person user={row.name} />
              {:else if of === 'Service' && /^[\w.-]+$/.test(row.name)}<a href="/services/{row.name}">{row.name}</a>
              {:else}{row.name}{/if}
            </th>
            {#each columns as [label, value], i (label)}<td class={['num', !value(row) && ['dim', { wide: i }]]} data-label={label}>{value(row) ?? '–'}</td>{/each}
          </tr>
        {/each}
      </tbody>
    </table>
    {#if rows.length > limit}
      <footer><button class="compact" onclick={() => (limit += STEP)}>{rows.length > limit + STEP ? 'Show more' : `Show all ${rows.length}`}</button></footer>
    {/if}
  </section>
{/if}

<style>
  thead .num { width: 10%; }
</style>
