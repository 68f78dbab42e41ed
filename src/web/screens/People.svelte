<!-- Everybody with an account, those whom a page would miss first. -->
<script lang="ts">
  import type { Account } from '$proto/account_pb';
  import { RiskKind } from '$proto/common_pb';
  import { ScheduleService } from '$proto/schedule_pb';
  import { TeamService } from '$proto/team_pb';
  import { DepartureState } from '$proto/user_pb';
  import { all, client } from '../api/client';
  import { query } from '../api/live';
  import { checkReachability, unreachable } from '../api/reachability';
  import { MINUTE } from '../api/time';
  import { changes, changesRoles, count } from '../api/words';
  import { matches } from '../forms/pages';
  import Choose from '../parts/Choose.svelte';
  import Empty from '../parts/Empty.svelte';
  import Icon from '../parts/Icon.svelte';
  import PageHead from '../parts/PageHead.svelte';
  import Problem from '../parts/Problem.svelte';
  import { offer } from '../shell/actions.svelte';
  import { param, setParams } from '../shell/router.svelte';
  import { me, nameOf } from '../shell/who.svelte';
  import { everybody, isPaged, roleName, roles, statuses, statusOf } from './people/accounts';
  import Deactivated from './people/Deactivated.svelte';
  import Demoted from './people/Demoted.svelte';
  import Manage, { type Action } from './people/Manage.svelte';
  import Offboarded from './people/Offboarded.svelte';
  import Row from './people/Row.svelte';
  import Suspended from './people/Suspended.svelte';

  const ROWS = 100,
    WARNINGS = 3,
    pageSize = 1000;
  const teams = query(
    () =>
      all(
        (pageToken) => client(TeamService).listTeams({ pageToken, pageSize }),
        (page) => page.teams,
      ),
    changes('team'),
    0,
    ({ length }) => length,
  );
  const teamChoices = $derived(
    ($teams.data ?? []).map(({ name, displayName }): [string, string] => [name, displayName || name]),
  );
  const onCall = query(
    () =>
      all(
        (pageToken) => client(ScheduleService).getOnCall({ pageToken, pageSize }),
        (page) => page.onCall,
      ),
    (event) => changesRoles(event) || changes('schedule', 'override')(event),
    MINUTE,
    ({ length }) => length,
  );

  const search = param('q'),
    status = param('status'),
    role = param('with-role'),
    team = param('team'),
    inviting = param('invite', 'no');
  const order = Object.keys(statuses);
  const sorted = $derived(
    order.flatMap((wanted) => $everybody.data?.filter((account) => statusOf(account) === wanted) ?? []),
  );
  const atRisk = $derived(sorted.filter((account) => account.risk === RiskKind.UNREACHABLE || !isPaged(account)));
  $effect(() => checkReachability(atRisk.map(({ user }) => user!.name)));
  const missed = $derived(sorted.filter(({ user }) => !user!.deactivation && $unreachable.data?.has(user!.name)));
  const held = $derived(
    sorted.map(({ user }) => user!).filter(({ deactivation }) => deactivation?.state === DepartureState.HELD),
  );
  const demotions = $derived(sorted.flatMap(({ demotion }) => demotion ?? []));
  const shown = $derived.by(() => {
    const [text, wantedStatus, wantedRole] = [search.value, status.value, role.value];
    const wantedTeam = $teams.data?.find(({ name }) => name === team.value),
      members = wantedTeam && new Set([...wantedTeam.members, ...wantedTeam.syncedMembers]);
    return sorted.filter((account) => {
      const user = account.user!;
      return (
        matches(`${user.name} ${user.displayName} ${account.email}`, text) &&
        (members?.has(user.name) ?? true) &&
        (!wantedStatus || statusOf(account) === wantedStatus) &&
        (!wantedRole || roleName(user.role) === wantedRole)
      );
    });
  });
  let limit = $state(ROWS),
    chosen = $state.raw<{ action: Action; account: Account }>();

  offer(() => [me.admin && { label: 'Invite people', cli: 'user invite NAME', run: () => (inviting.value = '1') }]);
</script>

<main class="page">
  <PageHead title="People">
    {#if me.admin}<button class="go" onclick={() => (inviting.value = '1')}>
        <Icon name="plus" />Invite people
      </button>{/if}
  </PageHead>
  <Problem text={$everybody.error} />
  {#if held.length}<Deactivated users={held} />{/if}
  {#if demotions.length}<Demoted {demotions} />{/if}
  {#each missed.slice(0, WARNINGS) as account (account.user!.name)}
    {const name = $derived(account.user!.name)}
    <div class="notice fire">
      <Icon name="mute" />
      <p>
        <b><bdi>{nameOf(name)}</bdi> has on-call duties but cannot be paged.</b> Pages skip them until they have a working
        contact method.
      </p>
      {#if name === me.name}<a class="button compact" href="/me?add=1">Add one</a>
      {:else if me.admin}<button class="compact" onclick={() => (chosen = { action: 'invite', account })}>
          Send setup link
        </button>{/if}
    </div>
  {/each}
  {#if missed.length > WARNINGS}<p class="fire">
      The same applies to {count(missed.length - WARNINGS, 'more person', 'more people')}.
    </p>{/if}
  {#if me.admin}<Suspended />{/if}

  <div class="toolbar" role="search">
    <label class="search">
      <Icon name="search" /><input
        type="search"
        placeholder="Search people"
        aria-label="Search people"
        bind:value={search.value}
      />
    </label>
    <select aria-label="Filter by reachability" bind:value={status.value}>
      <option value="">Any reachability</option>
      {#each Object.entries(statuses) as [value, { label }] (value)}<option {value}>{label}</option>{/each}
    </select>
    <select aria-label="Filter by access level" bind:value={role.value}>
      <option value="">Any access level</option>
      {#each roles as { label } (label)}<option>{label}</option>{/each}
    </select>
    {#if $teams.data?.length}
      <Choose label="Filter by team" choices={[['', 'Any team'], ...teamChoices]} bare bind:value={team.value} />
    {/if}
  </div>

  {#if shown.length}
    <div class="card">
      <table>
        <thead>
          <tr>
            <th>Name</th><th>Reachability</th><th>Contact methods</th><th>Access level</th><th>On call</th><th
              class="optional"
            >
              Last notified
            </th>
            {#if me.admin}<th><span class="off">Actions</span></th>{/if}
          </tr>
        </thead>
        <tbody>
          {#each shown.slice(0, limit) as account (account.user!.name)}
            <Row {account} onCall={$onCall.data} onaction={(action) => (chosen = { action, account })} />
          {/each}
        </tbody>
      </table>
      <footer>
        <span>{count(shown.length, 'person', 'people')}</span>
        {#if shown.length > limit}<button class="compact" onclick={() => (limit += ROWS)}>Show more</button>{/if}
        <span class="end wide">Reachable means verified contact methods on two or more providers.</span>
      </footer>
    </div>
  {:else if $everybody.data}
    <div class="card">
      <Empty of={$everybody} title="Nobody matches" text="The filters hide {count(sorted.length, 'person', 'people')}.">
        <button onclick={() => setParams({ q: '', status: '', 'with-role': '', team: '' })}>Clear filters</button>
      </Empty>
    </div>
  {/if}
  {#if me.admin}<Offboarded />{/if}
</main>

{#if inviting.value !== 'no' && me.admin}
  {#await import('./people/Invite.svelte') then { default: Invite }}<Invite
      onclose={() => (inviting.value = 'no')}
    />{/await}
{:else if chosen}<Manage {...chosen} onclose={() => (chosen = undefined)} />{/if}

<style>
  .card {
    overflow: visible;
  } /* for the rows' menus */
  thead th {
    background: none;
  }
  .toolbar .search {
    flex-basis: 16rem;
  }
</style>
