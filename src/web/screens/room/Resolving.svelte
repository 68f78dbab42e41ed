<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- The end of the dialog that resolves an incident: its open alerts and tasks, its customers, and the recipients. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { AlertService } from '$proto/alert_pb';
  import type { Incident } from '$proto/incident_pb';
  import { client } from '../../api/client';
  import { count } from '../../api/words';
  import StillBroken from '../outage/StillBroken.svelte';
  import OpenTasks from './OpenTasks.svelte';
  import Recipients from './Recipients.svelte';
  import type { Parts } from './resolve';
  import TellCustomers from './TellCustomers.svelte';

  interface Props {
    incident: Incident;
    isPublic: boolean; // it is open on the status page
    onchange: (change: Partial<Parts>) => void;
  }
  const { incident, isPublic, onchange }: Props = $props();
  let ids = $state.raw<string[]>([]),
    checked = $state(true),
    failed = $state(false);

  // Read once, so that an alert that is attached while the dialog is open is not resolved unseen.
  untrack(() =>
    client(AlertService)
      .listAlerts({ open: true, incidentId: incident.id, allIds: true, pageSize: 1 })
      .then(
        ({ alertIds }) => (ids = alertIds),
        () => (failed = true),
      ),
  );
  $effect(() => onchange({ alertIds: checked ? ids : [] }));
</script>

{#if !incident.drill}<StillBroken incidentId={incident.id} resolving={checked ? ids : []} />{/if}
{#if ids.length}
  <label class="tick"><input type="checkbox" bind:checked /> Also resolve its {count(ids.length, 'open alert')}</label>
  <small>{checked ? 'Alerts that only wait for a cause stay open.' : 'Alerts that stay open page again.'}</small>
{:else if failed}
  <small>The incident's alerts could not be loaded, and stay open.</small>
{/if}
{#if incident.openTasks}<OpenTasks {incident} onchange={(taskNumbers) => onchange({ taskNumbers })} />{/if}
{#if isPublic}<TellCustomers onchange={(statusBody) => onchange({ statusBody })} />{/if}
<Recipients
  incidentId={incident.id}
  drill={incident.drill}
  visibility={incident.visibility}
  besideCustomers={isPublic}
/>
