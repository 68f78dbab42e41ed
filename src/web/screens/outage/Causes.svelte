<!-- Reads the outage around an alert or an incident, and loads its display once there is something to show. -->
<script lang="ts">
  import { AlertService, type Alert } from '$proto/alert_pb';
  import type { Incident } from '$proto/incident_pb';
  import { client } from '../../api/client';
  import { link } from '../../api/link';
  import { query } from '../../api/live';
  import Problem from '../../parts/Problem.svelte';
  import type { Action } from '../../shell/actions.svelte';

  interface Props {
    incident?: Incident; // absent on an alert's screen
    shown: Alert[]; // the incident's alerts, or the screen's alert
    actions?: Action[]; // for the incident's panel
    holding?: boolean; // the dialog that holds a place is open
  }
  let { incident, shown, actions, holding = $bindable() }: Props = $props();
  // A commander's action postpones the symptoms' pages, and so does a delivery, which has no event of the alert.
  const answer = query(
    () => client(AlertService).getOutage(incident ? { incidentId: incident.id } : { alertId: shown[0].id }),
    (event) => event.what.case === 'pager' || !!event.incidentId,
    15_000,
  );
  const around = $derived($answer.data);
  const NOT_LOADED = 'Related alerts could not be loaded.';
  // The display remains once it is there, because it holds the report of the user's last action.
  let needed = $state(false);
  $effect(() => {
    const ofIncident = incident && (around?.summary ?? around?.sharedPlace ?? around?.placeHolds.length);
    if (holding || ofIncident || around?.outages.length || around?.alerting.length) needed = true;
  });
</script>

{#if $link.state === 'live' && $answer.error}<Problem text="{NOT_LOADED} {$answer.error}" />{/if}
{#if needed && around}
  {#await import('./displays') then { OfAlert, OfIncident }}
    {#if incident}<OfIncident {around} {incident} {shown} {actions} bind:holding onchange={answer.reload} />
    {:else}<OfAlert {around} alert={shown[0]} onchange={answer.reload} />{/if}
  {:catch}
    <Problem text="{NOT_LOADED} Check your connection and reload." />
  {/await}
{/if}
