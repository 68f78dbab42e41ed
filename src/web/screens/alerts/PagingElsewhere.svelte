<!-- The alerts that page the viewer although "My teams" leaves them out of the list. -->
<script lang="ts">
  import { isProblem, waitingFor } from '../../api/alert';
  import { query } from '../../api/live';
  import { myAlerts } from '../../api/triggered';
  import { me } from '../../shell/who.svelte';
  import { alerts, concernsAlerts } from './alerts';
  import Rows from './Rows.svelte';

  const { teams }: { teams: string[] } = $props();
  const follow = (request: { teams: string[]; assignee: string }) =>
    query(
      () => alerts.listAlerts({ ...request, open: true, problemsFirst: true, allIds: true, pageSize: 1 }),
      concernsAlerts,
    );
  const assignee = $derived(me.name);
  const listed = $derived(follow({ teams, assignee }));
  const list = $derived(
    waitingFor($myAlerts.data, me.name)
      .filter(isProblem)
      .filter(({ id }) => !$listed.data?.alertIds.includes(id)),
  );
</script>

{#if list.length && ($listed.data || $listed.error)}
  <section class="card burning" aria-label="Paging you from other teams">
    <header><h2 class="fire">Paging you from other teams</h2></header>
    <Rows {list} />
  </section>
{/if}
