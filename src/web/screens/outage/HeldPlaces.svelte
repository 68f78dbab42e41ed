<!-- For a handoff of command: the places whose holds pass on with it. -->
<script lang="ts">
  import { AlertService } from '$proto/alert_pb';
  import { client } from '../../api/client';
  import { query } from '../../api/live';
  import { count, isolate } from '../../api/words';

  // taking: the reader would become the commander.
  const { incidentId, taking = false }: { incidentId: string; taking?: boolean } = $props();
  const answer = query(
    () => client(AlertService).getOutage({ incidentId }),
    ({ what }) => what.case === 'placeHold',
  );
  const holds = $derived($answer.data?.placeHolds.filter(({ endedAt }) => !endedAt) ?? []);
  const waiting = $derived(holds.reduce((sum, hold) => sum + (hold.waiting?.alerts ?? 0), 0));
</script>

{#if holds.length}
  <p>
    {incidentId} holds <b>{holds.map(({ place }) => isolate(place)).join(', ')}</b>
    ({count(waiting, 'alert waits', 'alerts wait')}).
    {taking ? 'The alerts wait only while you are at work.' : 'The next commander takes that over.'}
  </p>
{:else if $answer.error}<small>Its held places could not be loaded.</small>{/if}
