<!-- Reads an alert's recent deploys and its runbook, also without a quorum. Their cards load only if there are any. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { AlertState, PagerAction, type Alert } from '$proto/alert_pb';
  import { RunbookService } from '$proto/runbook_pb';
  import { ALONE_MS } from '../../api/alert';
  import { client } from '../../api/client';
  import { query } from '../../api/live';
  import { changes } from '../../api/words';
  import Problem from '../../parts/Problem.svelte';
  import { deploys, isDeploy } from '../deploys/deploys';

  const { alert }: { alert: Alert } = $props();
  const { id: alertId, noQuorum, state } = untrack(() => alert);
  const answer = query(
    () => Promise.all([client(RunbookService).getAlertRunbook({ alertId }), deploys.listChanges({ alertId })]),
    // A trigger may give the alert other labels.
    (event) =>
      isDeploy(event) ||
      changes('runbook', 'service')(event) ||
      (event.what.case === 'pager' &&
        event.what.value.alertId === alertId &&
        event.what.value.action === PagerAction.TRIGGERED),
    noQuorum ? ALONE_MS : 0,
  );
  const runbook = $derived($answer.data?.[0].runbook);
  const changed = $derived($answer.data?.[1].changes ?? []);
</script>

<Problem text={$answer.error} />
{#if runbook || changed.length}
  {#await import('./GuidanceSections.svelte') then { default: GuidanceSections }}
    <GuidanceSections {runbook} {changed} open={state !== AlertState.RESOLVED} />
  {:catch}
    <Problem text="The runbook could not be loaded. Check your connection and reload." />
  {/await}
{/if}
