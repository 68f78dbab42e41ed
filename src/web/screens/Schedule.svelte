<!-- One schedule: its calendar, gaps, overrides and load. -->
<script lang="ts">
  import { RiskKind } from '$proto/common_pb';
  import { readActions, readAllActions } from '../api/actions';
  import { all } from '../api/client';
  import { query } from '../api/live';
  import { clock, DAY, fromField, local, localDate, MINUTE, moment, startOfDay } from '../api/time';
  import { count } from '../api/words';
  import Icon from '../parts/Icon.svelte';
  import Loading from '../parts/Loading.svelte';
  import PageHead from '../parts/PageHead.svelte';
  import Problem from '../parts/Problem.svelte';
  import { offer } from '../shell/actions.svelte';
  import { resourceName } from '../shell/names.svelte';
  import { go, param } from '../shell/router.svelte';
  import { mayChange, ownerOf } from '../shell/teams.svelte';
  import { me, myName } from '../shell/who.svelte';
  import { availability, concernsConflicts } from './oncall/availability';
  import ConflictCard from './oncall/ConflictCard.svelte';
  import { followersOf } from './oncall/follow';
  import Followers from './oncall/Followers.svelte';
  import FollowNote from './oncall/FollowNote.svelte';
  import Load from './oncall/Load.svelte';
  import Month from './oncall/Month.svelte';
  import MyShifts from './oncall/MyShifts.svelte';
  import Overrides from './oncall/Overrides.svelte';
  import { withActions } from './oncall/requests';
  import Requests from './oncall/Requests.svelte';
  import {
    addMonths,
    cut,
    DAYS,
    gridOf,
    isGap,
    names,
    period,
    replaced,
    schedulePath,
    schedules,
    spanOf,
    thisMonth,
    titleOf,
    type Turn,
  } from './oncall/shifts';
  import WaitingEdit from './oncall/WaitingEdit.svelte';
  import Handoff from './timeline/Handoff.svelte';
  import { shiftService, turnsOf, type Picked } from './timeline/lanes';

  let { name }: { name: string } = $props();
  const wanted = param('month', thisMonth());
  const month = $derived(/^2\d{3}-(0[1-9]|1[0-2])$/.test(wanted.value) ? wanted.value : thisMonth());
  let firstDay = $derived(month === thisMonth() ? startOfDay(clock()) : fromField(`${month}-01`)); // of the timeline

  const answer = query(
    async () => {
      // A link may have a former name of the schedule. The user may have left the page when the answer comes.
      const [linked, path] = [name, location.pathname];
      const { onCall } = await schedules.getOnCall({ schedule: name, aheadFor: await myName() });
      const current = onCall[0].schedule;
      if (current !== linked && location.pathname === path) go(schedulePath(current), true);
      const asked = { schedule: current, ...spanOf(month) };
      const longer = { ...asked, endsAt: spanOf(addMonths(month, 1)).endsAt }; // the layers are shown beyond the month
      const [{ schedule }, shifts, own, requests, { lanes }, followers, conflicts, actions] = await Promise.all([
        schedules.getSchedule({ name: current }),
        schedules.getShifts(longer),
        schedules.listUserShifts({ ...asked, pageSize: 1000 }),
        schedules.listCoverRequests({ schedule: current }).then(withActions),
        shiftService.getTeamTimeline(longer),
        followersOf(current),
        all(
          (pageToken) => availability.listConflicts({ schedule: current, pageToken }),
          (page) => page.conflicts,
        ),
        readActions('schedule', current),
      ]);
      const upcoming = shifts.overrides.filter(({ offered, endsAt }) => !offered && moment(endsAt) > clock());
      return {
        actions,
        actionsOf: await readAllActions(
          'override',
          upcoming.map(({ id }) => id),
          ['cancel'],
        ),
        on: onCall[0],
        schedule: schedule!,
        shifts,
        lane: lanes[0],
        followers,
        conflicts,
        requests,
        own: own.shifts.filter((shift) => moment(shift.endsAt) > clock()),
      };
    },
    concernsConflicts,
    MINUTE / 2,
  );

  const data = $derived($answer.data);
  const turns = $derived(data?.lane ? turnsOf(data.lane) : []);
  const upcoming = $derived(cut(turns, clock(), Infinity));
  const gaps = $derived(upcoming.filter(isGap));
  // The timeline shows short shifts on fewer days, so that their names fit.
  const length = $derived([DAYS, 7, 3].find((days) => cut(turns, firstDay, firstDay + days * DAY).length <= 30) ?? 1);
  const manages = $derived(mayChange(data?.schedule));
  const mayOverride = $derived(me.responds && !!data?.actions.can('override'));
  const atRisk = (kind: RiskKind) =>
    data?.shifts.risks
      .filter((risk) => risk.kind === kind && upcoming.some(({ users }) => users.includes(risk.user)))
      .map((risk) => risk.user) ?? [];

  let adding = $state.raw<Turn>(),
    preview = $state.raw<Turn[]>([]),
    picked = $state.raw<Picked>();
  let layersOpen = $state(false),
    requesting = $state(false),
    renaming = $state(false);

  // Suggests the next shift of someone else, or a day of it.
  function add(
    { from, until, users } = upcoming.find((turn) => !turn.skipped && !turn.users.includes(me.name)) ?? {
      from: clock(),
      until: Infinity,
      users: [],
    },
  ) {
    adding = { from, until: until - from > 8 * DAY ? from + DAY : until, users };
  }

  function show(next: string) {
    wanted.value = next;
    answer.reload();
  }

  offer(() => [
    mayOverride && {
      label: 'Create override',
      key: 'o',
      cli: `oncall override ${name} NAME --until 8h`,
      run: () => add(),
    },
    { label: 'Previous month', key: '[', run: () => show(addMonths(month, -1)) },
    { label: 'Next month', key: ']', run: () => show(addMonths(month, 1)) },
  ]);
</script>

<main class="page">
  {#if !data}
    <Loading title={resourceName('schedule', name)} error={$answer.error} />
  {:else}
    {const { on, shifts, requests } = $derived(data)}
    {const weak = $derived(atRisk(RiskKind.ONE_PROVIDER))}
    <PageHead
      title={titleOf(on)}
      parent={['Schedules', '/schedules']}
      text="{names(on.users)} {on.users.length > 1 ? 'are' : 'is'} on call{on.until && on.next.length
        ? ` until ${local(moment(on.until))}. Next: ${names(on.next)}`
        : ''}.{ownerOf(data.schedule) && ` Owner: ${ownerOf(data.schedule)}.`}"
    >
      {#if manages}<button onclick={() => (renaming = true)}>Rename</button>{/if}
      {#if manages}<a class="button" href="/oncall/{name}/edit">Edit schedule</a>{/if}
      {#if me.responds && data.actions.can('request_cover')}<button onclick={() => (requesting = true)}>
          Request cover
        </button>{/if}
      {#if mayOverride}<button class="go" onclick={() => add()}><Icon name="repeat" />Override</button>{/if}
    </PageHead>
    <FollowNote schedule={data.schedule} />
    <WaitingEdit schedule={data.schedule} {manages} />
    <Requests {requests} titleOf={() => titleOf(on)} />
    <ConflictCard conflicts={data.conflicts} {requests} />
    {#if gaps.length}
      <div class="notice fire">
        <Icon name="warning" />
        <p><b>{count(gaps.length, 'gap')}.</b> Nobody is on call: {period(gaps[0].from, gaps[0].until)}.</p>
        {#if mayOverride}<button class="compact" onclick={() => add(gaps[0])}>Fill gap</button>{/if}
      </div>
    {/if}
    <Handoff schedule={name} />
    <Month
      bind:month={() => month, show}
      turns={replaced(turns, preview)}
      onpick={(turn, selected) => (picked = { lane: data.lane, turn, selected })}
    />
    <MyShifts shifts={data.own} {requests} />

    <Overrides overrides={shifts.overrides} actionsOf={data.actionsOf} />
    <Followers followers={data.followers} {manages} />

    <details class="card fold" bind:open={layersOpen}>
      <summary>
        <span class="grow"><b>Layers</b><small>Each shift with the layers and overrides behind it</small></span><Icon
          name="down"
        />
      </summary>
      {#if layersOpen}
        {#await import('./oncall/Plan.svelte') then { default: Plan }}<div class="body">
            <Plan {shifts} from={firstDay} {length} {preview} />
          </div>{/await}
      {/if}
      <footer>
        <span class="grow">From {localDate(firstDay)}</span>
        <button
          class="compact"
          disabled={firstDay <= gridOf(month).from}
          onclick={() => (firstDay = Math.max(gridOf(month).from, startOfDay(firstDay, -length)))}
        >
          Earlier
        </button>
        <button
          class="compact"
          disabled={startOfDay(firstDay, length) >= gridOf(month).until}
          onclick={() => (firstDay = startOfDay(firstDay, length))}
        >
          Later
        </button>
      </footer>
    </details>
    <Load schedule={name} crew={[...new Set(upcoming.flatMap((turn) => turn.users))]} />
    {#if weak.length}
      <div class="notice warn">
        <Icon name="warning" />
        <p>
          Only one provider can wake {weak.length > 2 ? `${weak.length} people in this schedule` : names(weak)}. If it
          fails, they get no page.
        </p>
      </div>
    {/if}
  {/if}
</main>

{#if adding || requesting}
  {#await import('./oncall/ChangeShift.svelte') then { default: ChangeShift }}
    <ChangeShift
      among={[{ schedule: name }]}
      hours={adding}
      way={adding ? 'override' : 'request_cover'}
      onpreview={(some) => (preview = some)}
      onclose={() => ([adding, requesting] = [undefined, false])}
    />
  {:catch}
    <Problem text="The dialog could not be loaded. Check your connection and reload." />
  {/await}
{:else if renaming && data}
  {#await import('./oncall/Rename.svelte') then { default: Rename }}
    <Rename schedule={data.schedule} onclose={() => (renaming = false)} />
  {/await}
{:else if picked}
  {#await import('./timeline/PickedShift.svelte') then { default: PickedShift }}
    <PickedShift {picked} onclose={() => (picked = undefined)} />
  {/await}
{/if}
