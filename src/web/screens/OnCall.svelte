<!-- A team's timeline, with the viewer's handoffs, cover requests and shifts. -->
<script lang="ts">
  import { TeamService, type Team } from '$proto/team_pb';
  import { all, client } from '../api/client';
  import { query } from '../api/live';
  import { noneText } from '../api/reads';
  import {
    clock,
    DAY,
    fromField,
    isoDate,
    local,
    MINUTE,
    moment,
    startOfDay,
    wallClock,
    wire,
    zone,
    zoneName,
  } from '../api/time';
  import { changes, count } from '../api/words';
  import Choose from '../parts/Choose.svelte';
  import Empty from '../parts/Empty.svelte';
  import Icon from '../parts/Icon.svelte';
  import Loading from '../parts/Loading.svelte';
  import PageHead from '../parts/PageHead.svelte';
  import Problem from '../parts/Problem.svelte';
  import Segments from '../parts/Segments.svelte';
  import { offer } from '../shell/actions.svelte';
  import { resourceName } from '../shell/names.svelte';
  import { param, setParams } from '../shell/router.svelte';
  import { defaultTeam, myTeams, teamsLoaded, teamTitle } from '../shell/teams.svelte';
  import { me } from '../shell/who.svelte';
  import { concernsConflicts } from './oncall/availability';
  import ConflictCard from './oncall/ConflictCard.svelte';
  import MyShifts from './oncall/MyShifts.svelte';
  import { withActions } from './oncall/requests';
  import Requests from './oncall/Requests.svelte';
  import { concernsShifts, names, schedules, titleOf } from './oncall/shifts';
  import { ALL, MINE, periodAt, periodTitle, RANGES, readBoard, type Range } from './timeline/board';
  import { turnsOf, type Picked } from './timeline/lanes';

  const team = param('team'),
    date = param('from'),
    rangeParam = param('range');
  const SHIFTS_MAX = 70, // in three weeks; more are too narrow to click
    HANDOFFS = 3,
    NAMED = 4; // schedules in the heading
  let width = $state(innerWidth);
  const narrow = $derived(width < 768);
  const chosenRange = $derived(Object.hasOwn(RANGES, rangeParam.value) ? (rangeParam.value as Range) : undefined);
  const anchor = () => (/^2\d{3}-\d\d-\d\d$/.test(date.value) && fromField(date.value)) || clock();

  const answer = query(
    async () => {
      await teamsLoaded;
      return readBoard(team.value, defaultTeam(), periodAt(chosenRange ?? 'weeks', anchor()));
    },
    (event) => concernsConflicts(event) || changes('holidayCalendar', 'service')(event),
    MINUTE,
  );
  const personal = query(
    () =>
      Promise.all([
        schedules.listUserShifts({ endsAt: wire(clock() + 400 * DAY), pageSize: 1000 }),
        schedules.listCoverRequests({ pageSize: 1000 }).then(withActions),
      ]),
    (event) => concernsShifts(event) || changes('timeOff')(event),
    MINUTE / 2,
  );
  const teams = query(
    () =>
      all(
        (pageToken) => client(TeamService).listTeams({ pageToken, pageSize: 1000 }),
        (page) => page.teams,
      ),
    changes('team'),
    0,
    ({ length }) => length,
  );
  let asked: string | undefined;
  $effect(() => {
    const before = asked;
    asked = [team.value, date.value, chosenRange, $zone].join();
    if (before && before !== asked) answer.reload();
  });

  const board = $derived($answer.data);
  const shifts = $derived($personal.data?.[0].shifts ?? []),
    requests = $derived($personal.data?.[1] ?? []);
  const held = $derived(shifts.filter((shift) => moment(shift.startsAt) <= clock()));
  const range = $derived(
    chosenRange ?? (narrow || board?.lanes.some((lane) => lane.shifts.length > SHIFTS_MAX) ? 'week' : 'weeks'),
  );
  // A phone lists the days from now on, so its first week must not end on Sunday.
  const period = $derived.by(() => {
    if (!board || chosenRange || range === 'weeks') return board?.period ?? periodAt(range, anchor());
    const from = narrow ? Math.max(board.period.from, startOfDay(anchor())) : board.period.from;
    return { from, until: startOfDay(from, 7) };
  });
  const scope = $derived(team.value || (board?.scope ?? ALL));
  const scopes = $derived.by(() => {
    const titled = ({ name, displayName }: Team): [string, string] => [name, displayName || name];
    const own = myTeams.list.map(({ name }): [string, string] => [name, teamTitle(name)]);
    return [...new Map([...own, [MINE, 'Your schedules'], [ALL, 'All schedules'], ...($teams.data ?? []).map(titled)])];
  });
  const title = $derived(scope[0] === '@' ? 'On-call' : `${teamTitle(scope)} on-call`);

  const summary = $derived.by(() => {
    if (held.length > 1) return `You are on call in ${held.length} schedules.`;
    if (held.length) return `You are on call in ${titleOf(held[0])} until ${local(moment(held[0].endsAt))}.`;
    const current = (board?.lanes ?? []).flatMap((lane) =>
      turnsOf(lane)
        .filter(({ from, until, skipped }) => !skipped && from <= clock() && clock() < until)
        .map((turn) => ({ ...turn, schedule: titleOf(lane) })),
    );
    if (current.length > 2) {
      const named = current.slice(0, NAMED).map(({ users, schedule }) => `${names(users)} in ${schedule}`);
      return `On call now: ${named.join(', ')}${current.length > NAMED ? `, and others in ${count(current.length - NAMED, 'more schedule')}` : ''}.`;
    }
    const sentences = current.map(
      ({ users, until, schedule }) =>
        `${names(users)} ${users.length > 1 ? 'are' : 'is'} on call in ${schedule} until ${wallClock(until)}.`,
    );
    if (sentences.length) return sentences.join(' ');
    return shifts.length
      ? `Your next shift starts ${local(moment(shifts[0].startsAt))}.`
      : noneText($personal, 'You have no upcoming shifts.');
  });

  const step = (later: boolean) =>
    setParams({
      range,
      from: isoDate(
        later ? period.until : range === 'weeks' ? startOfDay(period.from, -21) : periodAt(range, period.from).from - 1,
      ),
    });

  let picked = $state.raw<Picked>(),
    dialog = $state<'time off' | 'request_cover' | 'override'>();
  const onclose = () => (dialog = undefined);
  const hasNextShift = ({ schedule }: { schedule: string }) => schedule === shifts.at(0)?.schedule;
  const mayOverride = $derived(me.responds && !!board?.lanes.length);
  const ownSchedules = $derived([...new Map(shifts.map((shift) => [shift.schedule, shift])).values()]);

  offer(() => [
    me.responds && {
      label: 'Add time off',
      key: 'o',
      cli: 'oncall away --from DATE --until DATE',
      run: () => (dialog = 'time off'),
    },
    mayOverride && { label: 'Create override', run: () => (dialog = 'override') },
    { label: 'Today', key: 't', cli: 'oncall timeline', run: () => (date.value = '') },
    { label: 'Earlier', key: '[', run: () => step(false) },
    { label: 'Later', key: ']', run: () => step(true) },
  ]);
</script>

<svelte:window bind:innerWidth={width} />

<main class="page">
  {#if !board}
    <Loading title="On-call" error={$answer.error} />
    {#if $answer.error && team.value}<a class="link" href="/oncall">Show your timeline</a>{/if}
  {:else}
    {const empty = $derived(!board.lanes.length && board.scope === ALL)}
    <PageHead {title} text={empty ? undefined : summary}>
      {#if !empty}
        <Choose label="Team" choices={scopes} bare bind:value={() => scope, (name) => (team.value = name)} />
        {#if me.responds}<button onclick={() => (dialog = 'time off')}><Icon name="plus" />Add time off</button>{/if}
        {#if me.responds}<button disabled={!shifts.length} onclick={() => (dialog = 'request_cover')}>
            Request cover
          </button>{/if}
        {#if mayOverride}<button onclick={() => (dialog = 'override')}><Icon name="repeat" />Override</button>{/if}
      {/if}
    </PageHead>
    <Requests {requests} titleOf={(name) => resourceName('schedule', name)} />
    <ConflictCard conflicts={board.conflicts} {requests} note={narrow ? undefined : periodTitle(board.period)} />
    {#if board.lanes.length}
      <section class="card" aria-label="Timeline">
        <header class="wrap">
          <button class="compact" onclick={() => (date.value = '')}>Today</button>
          <button class="square" aria-label="Earlier" onclick={() => step(false)}><Icon name="left" /></button>
          <button class="square" aria-label="Later" onclick={() => step(true)}><Icon name="right" /></button>
          <h2 class="grow" aria-live="polite">{periodTitle(period)}</h2>
          <small>
            {$zone === 'UTC'
              ? 'UTC'
              : `${$zone.split('/').at(-1)!.replaceAll('_', ' ')} time (${zoneName(period.from)})`}
          </small>
          <Segments label="Range" choices={RANGES} bind:value={() => range, (value) => (rangeParam.value = value)} />
        </header>
        {#await narrow ? import('./timeline/Agenda.svelte') : import('./timeline/Lanes.svelte') then { default: View }}
          <View {board} {period} onpick={(one) => (picked = one)} />
        {/await}
        {#if board.more}
          <footer>
            <p>
              These are the first {board.lanes.length} schedules. Choose a team, or
              <a href="/schedules">search all schedules</a>.
            </p>
          </footer>
        {/if}
      </section>
    {:else}
      <div class="card">
        <Empty
          of={$answer}
          title={empty ? 'No schedules yet' : 'No schedules here'}
          text={empty
            ? 'A schedule decides who is on call at any time.'
            : board.scope === MINE
              ? 'You are in no schedule.'
              : "A team's timeline has the schedules that it owns, and those that page for its services."}
        >
          {#if me.responds}<a class="button go" href="/oncall/new"><Icon name="plus" />Create schedule</a>{/if}
        </Empty>
      </div>
    {/if}
    {#each held.slice(0, HANDOFFS) as { schedule } (schedule)}
      {#await import('./timeline/Handoff.svelte') then { default: Handoff }}<Handoff {schedule} named />{/await}
    {/each}
    <MyShifts {shifts} {requests} />
  {/if}
</main>

{#if picked}
  {#await import('./timeline/PickedShift.svelte') then { default: PickedShift }}
    <PickedShift {picked} onclose={() => (picked = undefined)} />
  {/await}
{:else if dialog === 'time off'}
  {#await import('./oncall/TimeOff.svelte') then { default: TimeOff }}<TimeOff {onclose} />{/await}
{:else if dialog && board}
  {#await import('./oncall/ChangeShift.svelte') then { default: ChangeShift }}
    <ChangeShift
      among={dialog === 'override' ? board.lanes.toSorted((a, b) => +hasNextShift(b) - +hasNextShift(a)) : ownSchedules}
      way={dialog}
      {onclose}
    />
  {:catch}
    <Problem text="The dialog could not be loaded. Check your connection and reload." />
  {/await}
{/if}

<style>
  main > :global(.page-head > :first-child) {
    flex: 1 1 20rem;
  }
  main :global(.page-head select) {
    max-width: 14rem;
  }
  h2 {
    flex-basis: 9rem;
    margin-left: 0.25rem;
  }
  @media (max-width: 47.99rem) {
    header small {
      order: 1;
      width: 100%;
    }
    header :global(.segments) {
      width: 100%;
    }
  }
</style>
