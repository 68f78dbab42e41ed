<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- The end of the dialog that resolves an incident: its open alerts and tasks, its customers, and the recipients. -->
<script lang="ts">
  import { AlertService } from '$proto/alert_pb';
  import type { Incident } from '$proto/incident_pb';
  import { readTargets } from '../../api/actions';
  import { client } from '../../api/client';
  import { query } from '../../api/live';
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
  let checked = $state(true);

  async function readAlerts(): Promise<{ ids: string[]; waiting: number }> {
    const [{ alertIds }, actions] = await Promise.all([
      client(AlertService).listAlerts({ open: true, incidentId: incident.id, allIds: true, pageSize: 1 }),
      readTargets('incident', incident.id, 'resolve_with_alerts'),
    ]);
    // If somebody else has taken command, the dialog's button says so.
    const ids = actions.can('resolve_with_alerts')
      ? actions.targets('resolve_with_alerts', alertIds, String)
      : alertIds;
    return { ids, waiting: alertIds.length - ids.length };
  }
  // The first answer is kept, so that an alert that is attached while the dialog is open is not resolved unseen.
  let first: Awaited<ReturnType<typeof readAlerts>> | undefined;
  const alerts = query(
    async () => (first ??= await readAlerts()),
    () => false,
  );
  const { ids, waiting } = $derived($alerts.data ?? { ids: [], waiting: 0 });
  $effect(() => onchange({ alertIds: checked ? ids : [] }));
</script>

{#if !incident.drill}<StillBroken incidentId={incident.id} resolving={checked ? ids : []} />{/if}
{#if ids.length}
  <label class="tick"><input type="checkbox" bind:checked /> Also resolve its {count(ids.length, 'open alert')}</label>
  {#if !checked}<small>Alerts that stay open page again.</small>{/if}
{:else if $alerts.error}
  <small>The incident's alerts could not be loaded, and stay open.</small>
{/if}
{#if waiting}<small>{count(waiting, 'waiting alert stays', 'waiting alerts stay')} open.</small>{/if}
{#if incident.openTasks}<OpenTasks {incident} onchange={(taskNumbers) => onchange({ taskNumbers })} />{/if}
{#if isPublic}<TellCustomers onchange={(statusBody) => onchange({ statusBody })} />{/if}
<Recipients
  incidentId={incident.id}
  drill={incident.drill}
  visibility={incident.visibility}
  besideCustomers={isPublic}
/>
