<!-- One team: who is on call, its open alerts, its resources and its members. -->
<script lang="ts">
  import { TeamService } from '$proto/team_pb';
  import { ALONE_MS } from '../../api/alert';
  import { client } from '../../api/client';
  import { link, noAlertsText } from '../../api/link';
  import { query } from '../../api/live';
  import { MINUTE, moment, wallClock } from '../../api/time';
  import { changes, changesRoles, count } from '../../api/words';
  import Avatar from '../../parts/Avatar.svelte';
  import Crew from '../../parts/Crew.svelte';
  import Icon from '../../parts/Icon.svelte';
  import None from '../../parts/None.svelte';
  import PageHead from '../../parts/PageHead.svelte';
  import Person from '../../parts/Person.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { mayChange, membersOf } from '../../shell/teams.svelte';
  import { myName, nameOf } from '../../shell/who.svelte';
  import { alerts, concernsAlerts } from '../alerts/alerts';
  import { rowsOf } from '../alerts/folding';
  import Table from '../alerts/Table.svelte';
  import Upcoming from '../holidays/Upcoming.svelte';
  import { concernsShifts, schedulePath, schedules, titleOf } from '../oncall/shifts';
  import Resources from './Resources.svelte';

  const { name }: { name: string } = $props();
  const ROWS = 20;
  const answer = query(
    () => client(TeamService).getTeam({ name }),
    (event) => changes('team')(event) || changesRoles(event),
  );
  const open = query(
    () => alerts.listAlerts({ teams: [name], open: true, fold: true, foldMerged: true, pageSize: ROWS }),
    (event) => concernsAlerts(event) || changes('service')(event),
    ALONE_MS,
  );
  const onCall = query(
    async () => schedules.getOnCall({ teams: [name], aheadFor: await myName(), pageSize: ROWS }),
    concernsShifts,
    MINUTE,
  );
  const team = $derived($answer.data?.team);
  const members = $derived(team ? membersOf(team) : []);
  const facts = $derived(
    team && [count(members.length, 'member'), team.manager && `Owned by ${nameOf(team.manager)}`, team.chatChannel],
  );
  let memberRows = $state(ROWS);
</script>

<main class="page">
  <PageHead title={team?.displayName || name} text={facts?.filter(Boolean).join(' · ')} parent={['Teams', '/teams']}>
    {#if team}<a class="button" href="/oncall?team={name}">On-call timeline</a>{/if}
    {#if team}<a class="button" href="/teams/{name}/edit">{mayChange(team) ? 'Edit team' : 'View settings'}</a>{/if}
  </PageHead>
  <Problem text={$answer.error || $open.error} />
  {#if team}
    {#if team.restricted}
      <div class="notice">
        <Icon name="key" />
        <p>
          <b>Restricted.</b> Only members, admins, people who were paged and the incident commander can resolve or silence
          this team's alerts.
        </p>
      </div>
    {/if}
    <section class="card" aria-label="Open alerts">
      <header>
        <h2>Open alerts</h2>
        <a class="see" href="/alerts?team={name}">Open in Alerts<Icon name="right" /></a>
      </header>
      {#if $open.data?.alerts.length}<Table
          rows={rowsOf($open.data)}
          listHref={(params) => `/alerts?${new URLSearchParams({ ...params, team: name })}`}
        />
      {:else if $open.data}<p class="body dim">{noAlertsText($link, 'No open alerts')}.</p>{/if}
      {#if $open.data?.nextPageToken}<footer>Showing the first {ROWS}</footer>{/if}
    </section>
    <div class="columns">
      <div class="stack">
        <section class="card" aria-label="On call now">
          <header><h2>On call now</h2></header>
          <ul class="list">
            {#each $onCall.data?.onCall ?? [] as on (on.schedule)}
              <li>
                <a class="grow" href={schedulePath(on.schedule)}>
                  <b><Crew users={on.users} skipped={on.skipped} /></b>
                  <small><bdi>{titleOf(on)}</bdi>{on.until ? ` · until ${wallClock(moment(on.until))}` : ''}</small>
                </a>
              </li>
            {:else}
              <li class="dim"><None of={$onCall}>The team has no schedules.</None></li>
            {/each}
          </ul>
          {#if $onCall.data?.nextPageToken}<footer>Showing the first {ROWS}</footer>{/if}
        </section>
        <Resources team={name} />
        <Upcoming team={name} />
      </div>
      <section class="card" aria-label="Members">
        <header><h2>Members</h2></header>
        <ul class="list">
          {#each members.slice(0, memberRows) as user (user)}
            <li>
              <Avatar {user} />
              <a class="grow" href="/people/{encodeURIComponent(user)}"><Person {user} /></a>
              {#if team.syncedMembers.includes(user)}<span class="badge">Single sign-on</span>{/if}
            </li>
          {:else}
            <li class="dim">The team has no members.</li>
          {/each}
        </ul>
        {#if members.length > memberRows}
          <footer><button class="compact" onclick={() => (memberRows += 100)}>Show more</button></footer>
        {/if}
      </section>
    </div>
  {/if}
</main>
