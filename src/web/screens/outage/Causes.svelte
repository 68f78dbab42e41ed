<!-- The outage around an alert or an incident: its causes with their symptoms, and the question which alert is the cause. -->
<script lang="ts">
  import { AlertService, type Alert } from '$proto/alert_pb';
  import type { Incident } from '$proto/incident_pb';
  import { client } from '../../api/client';
  import { link } from '../../api/link';
  import { query } from '../../api/live';
  import Problem from '../../parts/Problem.svelte';

  interface Props {
    incident?: Incident; // absent on an alert's screen
    shown: Alert[]; // the incident's alerts, or the screen's alert
  }
  const { incident, shown }: Props = $props();
  // A commander's action postpones the symptoms' pages, and so does a delivery, which has no event of the alert.
  const answer = query(
    () => client(AlertService).getOutage(incident ? { incidentId: incident.id } : { alertId: shown[0].id }),
    (event) => event.what.case === 'pager' || !!event.incidentId,
    15_000,
  );
  const outages = $derived($answer.data?.outages ?? []);
  // Most alerts have no outage, so the rest stays out of their first load. It remains once it is there, with its report.
  let needed = $state(false);
  $effect(() => {
    if (outages.length || $answer.data?.alerting.length) needed = true;
  });
</script>

{#if $link.state === 'live' && $answer.error}
  <Problem text="Related alerts could not be loaded. {$answer.error}" />
{/if}
{#if needed}
  {#await Promise.all( [import('./NameCause.svelte'), import('./Symptoms.svelte')] ) then [{ default: NameCause }, { default: Symptoms }]}
    <NameCause rows={$answer.data?.alerting ?? []} {outages} {incident} {shown} onchange={answer.reload}>
      {#each outages as outage (outage.cause!.id)}
        <Symptoms {outage} current={incident ? undefined : shown[0].id} card={!!incident} onchange={answer.reload} />
      {/each}
    </NameCause>
  {:catch}
    <Problem text="Related alerts could not be loaded. Check your connection and reload." />
  {/await}
{/if}
