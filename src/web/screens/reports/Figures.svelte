<!-- A week's figures for each team, person or service. -->
<script lang="ts">
  import type { PagerFigures } from '$proto/report_pb';
  import { duration, span } from '../../api/time';
  import Person from '../../parts/Person.svelte';

  // weeks: the same names over the last weeks.
  let { title, of, rows, weeks }: { title: string; of: 'Team' | 'Service' | 'Person'; rows: PagerFigures[]; weeks: PagerFigures[] } = $props();
  let all = $state(false);
  const MOST = 10;
  const quiet = $derived(rows.filter((r) => !r.pages).length);
</script>

{#if rows.length}
  <section>
    <h2>{title} {#if quiet}<small>{quiet} without a page</small>{/if}</h2>
    <table class="table folds">
      <thead>
        <tr>
          <th>{of}</th>
          {#each ['Pages', 'After hours', 'At night', 'No action', 'To acknowledge', 'Quiet weeks of 8'] as head (head)}<th class="num">{head}</th>{/each}
        </tr>
      </thead>
      <tbody>
        {#each all ? rows : rows.slice(0, MOST) as r (r.name)}
          <tr class={{ dim: !r.pages }}>
            <th scope="row">{#if of === 'Person'}<Person user={r.name} />{:else if of === 'Service' && /^[\w.-]+$/.test(r.name)}<a href="/services/{r.name}">{r.name}</a>{:else}{r.name}{/if}</th>
            <td class="num" data-is="pages">{r.pages}</td>
            <td class="num" data-is="after hours">{r.afterHours || ''}</td>
            <td class="num" data-is="at night">{r.sleepingHours || ''}</td>
            <td class="num" data-is="no action">{r.noAction || ''}</td>
            <td class="num" data-is="to acknowledge">{r.timeToAcknowledge ? duration(span(r.timeToAcknowledge)) : ''}</td>
            <td class="num" data-is="quiet weeks">{weeks.find((w) => w.name === r.name)?.quietWeeks || ''}</td>
          </tr>
        {/each}
      </tbody>
    </table>
    {#if !all && rows.length > MOST}<p class="none"><button class="link" onclick={() => (all = true)}>Show all {rows.length}</button></p>{/if}
  </section>
{/if}

<style>
  thead .num { width: 8rem; }
  @media (max-width: 63.99rem) { thead .num { width: 5.5rem; } }
</style>
