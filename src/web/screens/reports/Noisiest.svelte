<!-- The alerts that paged most. -->
<script lang="ts">
  import type { GetPagerReportResponse } from '$proto/report_pb';
  import { numberOf } from '../../api/incident';
  import Name from '../../parts/Name.svelte';
  import type { LinkTo } from './report';

  const { report, linkTo }: { report: GetPagerReportResponse; linkTo: LinkTo } = $props();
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
                <Name kind="service" id={service} />
              </small>
            </td>
            <td class="pages" data-label="Pages">
              {#if pages}<a class="link" href={linkTo('pages', { like: alertId })}>
                  <i class="wide" style:--share={pages / report.noisiest[0].pages}></i>{pages}
                </a>{:else}0{/if}
            </td>
            <td class="num" data-label="Alerts">
              {#if alerts}<a class="link" href={linkTo('alerts', { like: alertId })}>{alerts}</a>{:else}0{/if}
            </td>
            <td class="num" data-label="No action">
              {#if noAction}<a class="link" href={linkTo('no_action', { like: alertId })}>{noAction}</a>{:else}0{/if}
            </td>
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
  .link {
    margin: -0.5rem;
    padding: 0.5rem;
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
