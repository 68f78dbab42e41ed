<!-- The alerts that paged most. -->
<script lang="ts">
  import type { GetPagerReportResponse } from '$proto/report_pb';
  import { numberOf } from '../../api/incident';

  const { report }: { report: GetPagerReportResponse } = $props();
</script>

{#if report.noisiest.length}
  <section class="card" aria-label="Noisiest alerts">
    <header>
      <h2>Noisiest alerts</h2>
      <small class="end wide">Summaries that differ only in numbers count together</small>
    </header>
    <table>
      <thead><tr><th>Alert</th><th>Pages</th><th class="num">Alerts</th><th class="num">No action</th></tr></thead>
      <tbody>
        {#each report.noisiest as { alertId, summary, service, pages, alerts, noAction } (alertId)}
          <tr>
            <td class="name">
              <a href="/alerts/{numberOf(alertId)}" data-row><b class="two"><bdi>{summary}</bdi></b></a><small>
                {service}
              </small>
            </td>
            <td class="pages" data-label="Pages">
              <i class="wide" style:--share={pages / (report.noisiest[0].pages || 1)}></i>{pages}
            </td>
            <td class="num" data-label="Alerts">{alerts}</td>
            <td class="num" data-label="No action">{noAction}</td>
          </tr>
        {/each}
      </tbody>
    </table>
    {#if report.noisiestIncomplete}<footer>
        There were too many distinct alerts to rank all. Choose a shorter period.
      </footer>{/if}
  </section>
{/if}

<style>
  .pages {
    white-space: nowrap;
  }
  i {
    display: inline-block;
    width: calc(14rem * var(--share));
    height: 0.625rem;
    margin-right: 0.5rem;
    border-radius: 2px;
    background: var(--you-fill);
  }
</style>
