<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- The end of the dialog that changes an incident's state: its open alerts and tasks, its customers, and the recipients. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { AlertService } from '$proto/alert_pb';
  import type { Incident } from '$proto/incident_pb';
  import { client } from '../../api/client';
  import { count } from '../../api/words';
  import StillBroken from '../outage/StillBroken.svelte';
  import OpenTasks from './OpenTasks.svelte';
  import Recipients from './Recipients.svelte';
  import TellCustomers from './TellCustomers.svelte';

  interface Props {
    incident: Incident;
    onalerts?: (ids: string[]) => void; // given when resolving; receives the alerts to resolve as well
    ontasks?: (numbers: number[]) => void; // given when resolving; receives the tasks to keep as action items
    onpost?: (body: string) => void; // given when resolving an incident that is open on the status page
  }
  const { incident, onalerts, ontasks, onpost }: Props = $props();
  let ids = $state.raw<string[]>([]),
    checked = $state(true),
    failed = $state(false);

  // Read once, so that an alert that is attached while the dialog is open is not resolved unseen.
  untrack(
    () =>
      onalerts &&
      client(AlertService)
        .listAlerts({ open: true, incidentId: incident.id, allIds: true, pageSize: 1 })
        .then(
          ({ alertIds }) => (ids = alertIds),
          () => (failed = true),
        ),
  );
  $effect(() => onalerts?.(checked ? ids : []));
</script>

{#if onalerts && !incident.drill}<StillBroken incidentId={incident.id} resolving={checked ? ids : []} />{/if}
{#if ids.length}
  <label class="tick"><input type="checkbox" bind:checked /> Also resolve its {count(ids.length, 'open alert')}</label>
  {#if !checked}<small>Alerts that stay open page again.</small>{/if}
{:else if failed}
  <small>The incident's alerts could not be loaded, and stay open.</small>
{/if}
{#if ontasks && incident.openTasks}<OpenTasks {incident} onchange={ontasks} />{/if}
{#if onpost}<TellCustomers onchange={onpost} />{/if}
<Recipients
  incidentId={incident.id}
  drill={incident.drill}
  visibility={incident.visibility}
  besideCustomers={!!onpost}
/>
