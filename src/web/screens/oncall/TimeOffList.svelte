<!-- Everybody's upcoming time off, and whether its shifts are covered. -->
<script lang="ts">
  import { ConflictKind, type TimeOff } from '$proto/availability_pb';
  import { all } from '../../api/client';
  import { query } from '../../api/live';
  import { clock, MINUTE, moment, wire } from '../../api/time';
  import { count } from '../../api/words';
  import Avatar from '../../parts/Avatar.svelte';
  import Dialog from '../../parts/Dialog.svelte';
  import Empty from '../../parts/Empty.svelte';
  import Icon from '../../parts/Icon.svelte';
  import Loading from '../../parts/Loading.svelte';
  import MyTeams from '../../parts/MyTeams.svelte';
  import PageHead from '../../parts/PageHead.svelte';
  import { offer } from '../../shell/actions.svelte';
  import { resourceName } from '../../shell/names.svelte';
  import { param } from '../../shell/router.svelte';
  import { myTeams } from '../../shell/teams.svelte';
  import { me, nameOf } from '../../shell/who.svelte';
  import { daysOf } from './absence';
  import { availability, concernsConflicts } from './availability';
  import ConflictCard from './ConflictCard.svelte';
  import Requests from './Requests.svelte';
  import { withActions } from './requests';
  import { schedules } from './shifts';
  import TimeOffDialog from './TimeOff.svelte';

  async function read(teams: string[]) {
    const [periods, requests] = await Promise.all([
      all(
        (pageToken) => availability.listTimeOff({ teams, pageToken, pageSize: 1000 }),
        (page) => page.timeOff,
      ),
      schedules.listCoverRequests({ pageSize: 1000 }).then(withActions),
    ]);
    const endsAt = wire(moment(periods.at(-1)?.endsAt) + 1000);
    const conflicts = periods.length
      ? await all(
          (pageToken) => availability.listConflicts({ endsAt, pageToken, pageSize: 1000 }),
          (page) => page.conflicts.filter(({ kind }) => kind === ConflictKind.TIME_OFF),
        )
      : [];
    return { periods, conflicts, requests: requests.filter(({ timeOff }) => timeOff) };
  }
  const follow = (teams: string[]) =>
    query(
      () => read(teams),
      concernsConflicts,
      5 * MINUTE,
      ({ periods }) => periods.length,
    );
  const answer = $derived(follow(myTeams.filter));

  const ROWS = 25,
    search = param('q');
  const periods = $derived($answer.data?.periods ?? []);
  const matching = $derived(
    periods
      .filter(({ user }) => nameOf(user).toLowerCase().includes(search.value.toLowerCase()))
      .sort((a, b) => +(b.user === me.name) - +(a.user === me.name) || moment(a.startsAt) - moment(b.startsAt)),
  );
  const listed = $derived(new Set(periods.map(({ id }) => id)));
  const conflicts = $derived($answer.data?.conflicts.filter(({ timeOff }) => listed.has(timeOff)) ?? []);
  let limit = $state(ROWS),
    form = $state.raw<{ editing?: TimeOff }>(),
    deleting = $state.raw<TimeOff>();

  offer(() => [
    me.responds && {
      label: 'Add time off',
      key: 'o',
      cli: 'oncall away --from DATE --until DATE',
      run: () => (form = {}),
    },
  ]);
</script>

<main class="page">
  {#if !$answer.data}
    <Loading title="Time off" error={$answer.error} />
  {:else}
    <PageHead title="Time off" text="People stay on call during time off until someone covers their shifts.">
      <MyTeams />
      {#if me.responds}<button class="go" onclick={() => (form = {})}><Icon name="plus" />Add time off</button>{/if}
    </PageHead>
    <ConflictCard conflicts={conflicts.filter(({ coverRequested }) => !coverRequested)} />
    <Requests requests={$answer.data.requests} titleOf={(name) => resourceName('schedule', name)} />
    {#if periods.length}
      <section class="card" aria-label="Upcoming time off">
        <header>
          <h2 class="grow">Upcoming</h2>
          {#if periods.length > ROWS || search.value}
            <label class="search grow">
              <Icon name="search" />
              <input type="search" aria-label="Search people" placeholder="Search" bind:value={search.value} />
            </label>
          {/if}
        </header>
        <ul class="list">
          {#each matching.slice(0, limit) as period (period.id)}
            {const open = $derived(conflicts.filter(({ timeOff }) => timeOff === period.id))}
            <li class="wrap">
              <Avatar user={period.user} />
              <div class="grow">
                <b><bdi>{nameOf(period.user)}</bdi>{period.user === me.name ? ' (you)' : ''}</b>
                {#if moment(period.startsAt) <= clock()}<span class="badge">Away now</span>{/if}
                <small>
                  {daysOf(period)}{#if period.reason}&nbsp;· <bdi>{period.reason}</bdi>{/if}
                </small>
              </div>
              {#if !open.length}<span class="badge ok">Not on call</span>
              {:else if open.every(({ coverRequested }) => coverRequested)}
                <span class="badge warn">Cover requested for {count(open.length, 'shift')}</span>
              {:else}<span class="badge fire">On call for {count(open.length, 'shift')}</span>{/if}
              {#if me.admin || (me.responds && period.user === me.name)}
                <div class="row">
                  <button class="compact" onclick={() => (form = { editing: period })}>Edit</button>
                  <button class="compact plain" onclick={() => (deleting = period)}>Delete</button>
                </div>
              {/if}
            </li>
          {:else}
            <li class="dim">Nobody with this name has time off.</li>
          {/each}
        </ul>
        {#if matching.length > limit}
          <footer>
            <span class="grow">Showing {limit} of {matching.length}</span>
            <button class="compact" onclick={() => (limit += 100)}>Show more</button>
          </footer>
        {/if}
      </section>
    {:else}
      <div class="card">
        <Empty
          of={$answer}
          title="No upcoming time off{myTeams.on ? ' in your teams' : ''}"
          text="Watchfire requests cover for the shifts during time off, and warns when a later change adds more."
        />
      </div>
    {/if}
  {/if}
</main>

{#if form}<TimeOffDialog {...form} onclose={() => (form = undefined)} />{/if}
{#if deleting}
  <Dialog
    title="Delete time off"
    verb="Delete time off"
    danger
    submit={() => availability.deleteTimeOff({ id: deleting?.id })}
    onclose={() => (deleting = undefined)}
  >
    <p><b><bdi>{nameOf(deleting.user)}</bdi>, {daysOf(deleting)}</b></p>
    <p>Its pending cover requests are cancelled. Cover that was accepted stays until you cancel those overrides.</p>
  </Dialog>
{/if}

<style>
  li .grow {
    flex-basis: 14rem;
  }
</style>
