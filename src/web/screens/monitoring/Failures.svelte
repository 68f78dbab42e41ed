<!-- When a probe was not up: as a strip over the period, and as a list with each failure's alert. -->
<script lang="ts">
  import { ProbeVerdict, type ListProbeFailuresResponse, type Probe, type ProbeFailure } from '$proto/probe_pb';
  import { numberOf } from '../../api/incident';
  import { duration, local, MINUTE, moment, now } from '../../api/time';
  import { count } from '../../api/words';
  import type { Period } from '../../charts/period';
  import Icon from '../../parts/Icon.svelte';
  import When from '../../parts/When.svelte';
  import Badge from './Badge.svelte';
  import { verdictStatus, voteError } from './status';

  interface Props {
    probe: Probe;
    response: ListProbeFailuresResponse;
    period: Period;
    column?: Period & { label: string }; // the hour or day that was chosen in a chart
    onclear: () => void;
  }
  const { probe, response, period, column, onclear }: Props = $props();
  const SHOWN = 5;
  let expanded = $state(false);

  const endOf = ({ endsAt }: ProbeFailure) => moment(endsAt) || $now;
  const listed = $derived(
    response.failures.filter(
      (failure) => !column || (moment(failure.startsAt) < column.until && endOf(failure) >= column.from),
    ),
  );
  const end = $derived(Math.min(period.until, $now));
  const share = (ms: number) => Math.min(Math.max((ms - period.from) / (end - period.from), 0), 1);

  // "1 min 30 s". Seconds matter for short failures.
  function lengthOf(failure: ProbeFailure) {
    const ms = endOf(failure) - moment(failure.startsAt);
    return ms > MINUTE && ms < 10 * MINUTE ? `${duration(ms)} ${duration(ms % MINUTE)}` : duration(ms);
  }

  // Groups the regions that failed for the same reason.
  function causesOf({ votes }: ProbeFailure) {
    const errors = [...new Set(votes.map(({ error }) => error))];
    return errors.map((error) => {
      const same = votes.filter((vote) => vote.error === error);
      return { why: voteError(probe, same[0]) || 'No result', regions: same.map(({ region }) => region).join(', ') };
    });
  }
  const partial = $derived(response.incomplete || response.nextPageToken !== '');
</script>

<section class="card" id="failures" tabindex="-1" aria-label="Failures">
  <header>
    <h2>Failures</h2>
    {#if listed.length}<span class="count">{listed.length}{partial ? '+' : ''}</span>{/if}
    {#if column}
      <div class="filters end">
        <button class="set compact" title="Show the whole period" onclick={onclear}>
          {column.label}<Icon name="x" />
        </button>
      </div>
    {/if}
  </header>
  {#if response.failures.length}
    <div class="body" aria-hidden="true">
      <div class="strip">
        {#each response.failures as failure (failure)}
          <i
            class={{ down: failure.verdict === ProbeVerdict.DOWN }}
            title="{local(moment(failure.startsAt))}, {lengthOf(failure)}"
            style:--from={share(moment(failure.startsAt))}
            style:--until={share(endOf(failure))}
          ></i>
        {/each}
      </div>
      <small><span>{local(period.from)}</span><span>{end < period.until ? 'Now' : local(end)}</span></small>
    </div>
  {/if}
  {#if listed.length}
    <table>
      <thead><tr><th>Started</th><th>Status</th><th>Duration</th><th>Cause and regions</th><th>Alert</th></tr></thead>
      <tbody>
        {#each expanded ? listed : listed.slice(0, SHOWN) as failure (failure)}
          <tr>
            <th scope="row"><When at={failure.startsAt} /></th>
            <td><Badge {...verdictStatus(failure.verdict)} /></td>
            <td class="length">{lengthOf(failure)}{failure.endsAt ? '' : ' so far'}</td>
            <td class="full">
              {#each causesOf(failure) as { why, regions }, i (i)}
                <bdi>{why}</bdi><small>{regions}</small>
              {:else}<span class="dim">Failed repeatedly</span>{/each}
            </td>
            <td class="length">
              {#if failure.alertId}
                <a class="link" href="/alerts/{numberOf(failure.alertId)}" data-row>{failure.alertId}</a>
              {:else}<span class="dim">No alert</span>{/if}
            </td>
          </tr>
        {/each}
      </tbody>
    </table>
  {:else}
    <p class="body dim">
      No failure {column ? 'at that time' : 'in this period'}. A region fails after two failed checks in a row.
    </p>
  {/if}
  {#if partial || (!expanded && listed.length > SHOWN)}
    <footer>
      {#if partial}Older failures may be missing. Choose a shorter period.{/if}
      {#if !expanded && listed.length > SHOWN}
        <button class="compact" onclick={() => (expanded = true)}>Show all {count(listed.length, 'failure')}</button>
      {/if}
    </footer>
  {/if}
</section>

<style>
  section {
    scroll-margin-top: 4rem;
    outline: 0;
  }
  .strip {
    position: relative;
    height: 1.5rem;
    margin-bottom: 0.25rem;
    border-radius: 3px;
    background: var(--wash);
    box-shadow: inset 0 0 0 1px var(--line);
  }
  i {
    position: absolute;
    inset-block: 0;
    left: calc(var(--from) * (100% - 4px));
    width: calc(4px + (var(--until) - var(--from)) * (100% - 4px));
    border-radius: 2px;
    background: var(--warn);
    forced-color-adjust: none;
  }
  .down {
    z-index: 1;
    background: var(--fire);
  }
  .body small {
    display: flex;
    justify-content: space-between;
    gap: 1rem;
    font-size: var(--tiny);
  }
  .length {
    white-space: nowrap;
  }
  @media (max-width: 47.99rem) {
    .full {
      order: 1;
    }
  }
</style>
