<!-- The outages for which the alerts of the viewer's teams wait. Without a team, all of them. -->
<script lang="ts">
  import { AlertService, WaitingFilter, type WaitingGroup } from '$proto/alert_pb';
  import { client } from '../../api/client';
  import { query } from '../../api/live';
  import { moment, wallClock } from '../../api/time';
  import { count, isolate } from '../../api/words';
  import Icon from '../../parts/Icon.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { resourceName } from '../../shell/names.svelte';
  import { myTeams } from '../../shell/teams.svelte';

  const SERVICES_NAMED = 3;
  const teams = $derived(myTeams.list.map(({ name }) => name));
  const answer = $derived.by(() => {
    const request = { teams, waiting: WaitingFilter.WAITING, groupWaiting: true, foldMerged: true, pageSize: 1 };
    return query(
      () => client(AlertService).listAlerts(request),
      ({ what }) => what.case === 'pager' || what.case === 'placeHold',
    );
  });
  const groups = $derived($answer.data?.waitingGroups ?? []);
  const total = $derived(groups.reduce((sum, { alerts }) => sum + alerts, 0));

  function servicesOf({ services, serviceCount }: WaitingGroup): string {
    const names = services.slice(0, SERVICES_NAMED).map((name) => isolate(resourceName('service', name)));
    return names.join(', ') + (serviceCount > names.length ? ` and ${serviceCount - names.length} more` : '');
  }
</script>

<Problem text={$answer.error} />
{#if groups.length}
  <section class="card" aria-label="Waiting alerts">
    <header>
      <Icon name="clock" class="dim" />
      <h2>{count(total, 'waiting alert')}{teams.length ? ' in your teams' : ''}</h2>
    </header>
    {#each groups as group (group.symptom!.causeId)}
      {const { causeId, causeSummary, description, incidentId, pagesAt, place } = $derived(group.symptom!)}
      <div class="body stack tight">
        <b><bdi>{description}</bdi></b>
        {#if !place}
          <p class="two"><a class="link" href="/alerts/{causeId}">{causeId}</a> <bdi>{causeSummary}</bdi></p>
        {/if}
        <p>
          <a class="link" href="/alerts?behind={causeId}">{count(group.alerts, 'alert')}</a> of {servicesOf(group)}
          {#if incidentId}· <a class="link" href="/i/{incidentId}">{incidentId}</a>{/if}
        </p>
        {#if pagesAt}<small>
            {group.alerts > 1 ? 'The oldest' : 'It'} would page {wallClock(moment(pagesAt))} if nobody acts again.
          </small>{/if}
      </div>
    {/each}
  </section>
{/if}

<style>
  .body + .body {
    border-top: 1px solid var(--line);
  }
</style>
