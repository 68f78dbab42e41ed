<!-- Names a cause. Its rows are not refreshed, so that the user holds only what they have seen. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { AlertingService } from '$proto/alert_pb';
  import { explain } from '../../api/client';
  import { moment, wallClock } from '../../api/time';
  import { count } from '../../api/words';
  import Choose from '../../parts/Choose.svelte';
  import Dialog from '../../parts/Dialog.svelte';
  import Name from '../../parts/Name.svelte';
  import Problem from '../../parts/Problem.svelte';
  import Worst from '../../parts/Worst.svelte';
  import { summaryOf } from '../alerts/alerts';
  import type { Naming } from './naming.svelte';
  import { ofTeams, serviceList, serviceName } from './words';

  const { naming }: { naming: Naming } = $props();
  const first = untrack(() => naming.screen().around);
  const candidates = first.alerting.filter(({ waits, alert }) => !waits && alert!.id !== first.proposedCause?.id);
  const choices: [string, string][] = $derived(
    [first.proposedCause, ...candidates.map(({ alert }) => alert)].map((alert) =>
      alert ? [alert.id, `${serviceName(alert.service)}: ${summaryOf(alert)} (${alert.id})`] : ['', 'Choose an alert'],
    ),
  );

  let causeId = $state(first.proposedCause?.id ?? ''),
    around = $state.raw(first),
    loading = $state(false),
    error = $state(''),
    ticks: Record<string, boolean> = $state({}); // where the user differs from the server
  async function choose(id: string): Promise<void> {
    [causeId, loading, error] = [id, !!id, ''];
    try {
      const answer = id ? await naming.rowsAround(id) : first;
      if (id === causeId) [around, ticks, loading] = [answer, {}, false];
    } catch (failure) {
      if (id === causeId) [error, loading] = [explain(failure), false];
    }
  }

  const cause = $derived(around.proposedCause?.id === causeId ? around.proposedCause : undefined);
  const rows = $derived(cause ? around.alerting.filter(({ alert }) => alert!.id !== causeId) : []);
  const isTicked = ({ alert, selected }: AlertingService): boolean => ticks[alert!.id] ?? selected;
  const chosen = $derived(rows.filter(isTicked));
  const verb = $derived.by(() => {
    const total = chosen.reduce((sum, row) => sum + row.alerts, 0),
      teams = new Set(chosen.map(({ team }) => team).filter(Boolean));
    return chosen.length ? `Stop paging for ${count(total, 'alert')}${ofTeams(teams.size)}` : undefined;
  });
  const stopped = $derived(serviceList([...new Set(chosen.map(({ alert }) => alert!.service))]));
  const submit = (): Promise<void> => naming.name(cause!, chosen, around.alerting);
</script>

<Dialog
  title="Name the cause"
  {verb}
  noDraft
  submit={verb ? submit : undefined}
  onclose={() => (naming.asking = false)}
>
  <Choose label="Cause" {choices} required bind:value={() => causeId, choose} />
  <Problem text={error} />
  <Worst text={stopped && `Nobody is paged for ${stopped} while those alerts wait. You can undo this.`} />
  {#if rows.length}
    <p>
      The ticked alerts wait while somebody works on <b><bdi>{summaryOf(cause!)}</bdi></b>. Untick any that are
      unrelated.
      {#if naming.unanswered}This also acknowledges {naming.unanswered.id}.{/if}
    </p>
    <ul aria-label="Alerting services">
      {#each rows as row (row.alert!.id)}
        {const alert = $derived(row.alert!)}
        <li>
          <label class="tick">
            <input
              type="checkbox"
              disabled={!row.selectable}
              bind:checked={() => isTicked(row), (ticked) => (ticks[alert.id] = ticked)}
            />
            <span class="grow">
              <b><Name kind="service" id={alert.service} /></b>
              {#if row.place}<bdi class="badge" data-technical>{row.place}</bdi>{/if}
              <bdi class="two">{summaryOf(alert)}</bdi>
              <small>
                {wallClock(moment(alert.triggeredAt))} · {row.alerts > 1 ? count(row.alerts, 'alert') : alert.id}
                {row.waits ? '· Waiting' : ''}
              </small>
              {#if row.reason}<small class="warn">{alert.id} <bdi>{row.reason}</bdi>.</small>{/if}
            </span>
          </label>
        </li>
      {/each}
    </ul>
  {:else if causeId && !error}
    <p class="dim" role="status">{loading ? 'Loading its alerts.' : 'No other alerts can wait for this one.'}</p>
  {/if}
</Dialog>

<style>
  li {
    padding-block: var(--s2);
    border-top: 1px solid var(--line);
  }
  label {
    gap: var(--s3);
  }
  input {
    flex: none;
  }
  .badge {
    white-space: normal;
  }
  .two {
    font-size: var(--small);
  }
</style>
