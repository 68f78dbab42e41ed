<!-- The timeline on a wide screen: a lane for each schedule, and for each person with time off. -->
<script lang="ts">
  import { ConflictKind, type Conflict } from '$proto/availability_pb';
  import type { ScheduleLane } from '$proto/shift_pb';
  import { DAY, fromField, localDate, MINUTE, moment, now, span, timeOfDay, wallClock } from '../../api/time';
  import { count } from '../../api/words';
  import Avatar from '../../parts/Avatar.svelte';
  import Icon from '../../parts/Icon.svelte';
  import { me, nameOf, onCallName } from '../../shell/who.svelte';
  import { daysOf } from '../oncall/absence';
  import ShiftName from '../oncall/ShiftName.svelte';
  import { coloursOf, names, period as inWords, schedulePath, titleOf, type Turn } from '../oncall/shifts';
  import { CONFLICTS, dateAs, daysIn, holidayOn, type Board, type Period } from './board';
  import { selectedTurn, shareOf, touches, turnsOf, type Picked } from './lanes';
  import SelectionHint from './SelectionHint.svelte';
  import { oneTabStop } from './tabStop';
  import Track from './Track.svelte';

  const { board, period, onpick }: { board: Board; period: Period; onpick: (picked: Picked) => void } = $props();
  const days = $derived(daysIn(period));
  const hours = $derived(
    days.length > 1
      ? []
      : ['00', '03', '06', '09', '12', '15', '18', '21'].map((h) => fromField(`${days[0].date}T${h}:00`)),
  );
  const lanes = $derived(
    board.lanes.map((lane) => ({
      lane,
      turns: turnsOf(lane).filter((turn) => !turn.skipped && turn.until > period.from && turn.from < period.until),
    })),
  );
  const colours = $derived(coloursOf(lanes.flatMap(({ turns }) => turns)));
  const timeOff = $derived(board.timeOff.filter((off) => touches(off, period)));
  const away = $derived([...new Set(timeOff.map(({ user }) => user))]);
  const holidays = $derived(days.filter(({ date }) => holidayOn(board, date)));
  const minute = $derived(Math.ceil($now / MINUTE) * MINUTE);

  // If most shifts are too narrow for a name, each person gets a row, with the name before it.
  const NAME_PX = 72;
  let width = $state(0);
  const isNarrow = ({ from, until }: Turn) => (width * (until - from)) / (period.until - period.from) < NAME_PX;
  const isCrowded = (turns: Turn[]) => turns.filter(isNarrow).length > Math.max(2, turns.length / 2);

  function rowsOf(turns: Turn[]): { user: string; own: Turn[] }[] {
    const holders = ({ users }: Turn) => (users.length ? users : ['']);
    return [...new Set(turns.flatMap(holders))].map((user) => ({
      user,
      own: turns.filter((turn) => holders(turn).includes(user)).map((turn) => ({ ...turn, users: user ? [user] : [] })),
    }));
  }

  function select(lane: ScheduleLane, turn?: Turn): void {
    if (turn) onpick({ lane, turn, selected: true });
  }

  const share = (ms: number) => shareOf(period, ms);
  const isNow = ({ from, until }: Period) => from < minute && minute <= until;
  const conflictsIn = ({ schedule }: ScheduleLane, part: Period) =>
    board.conflicts.filter((c) => [c.schedule, c.otherSchedule].includes(schedule) && touches(c, part));
  // The earlier step of "both roles" only gets an outline, so that its name stays readable.
  const isEcho = (c: Conflict, lane: ScheduleLane) =>
    c.kind === ConflictKind.OWN_BACKUP && c.schedule !== lane.schedule;

  function stepOf({ step, pagedAfter }: ScheduleLane) {
    const ms = span(pagedAfter);
    if (step < 2) return step ? 'Paged first' : 'In no policy';
    return `After ${ms % MINUTE ? count(ms / 1000, 'second') : count(ms / MINUTE, 'minute')}`;
  }

  function noteOf(turn: Turn) {
    if (turn.mark || isNow(turn)) return turn.mark ?? 'On call now';
    if (turn.from < period.from) return '';
    return turn.until - turn.from > 2 * DAY
      ? `From ${localDate(turn.from).slice(0, 3)} ${timeOfDay(turn.from)}`
      : timeOfDay(turn.from);
  }

  const labelOf = (lane: ScheduleLane, turn: Turn) =>
    [
      `${names(turn.users)}: ${inWords(turn.from, turn.until)}`,
      turn.mark,
      ...conflictsIn(lane, turn)
        .filter(({ user }) => turn.users.includes(user))
        .map(({ kind }) => `Conflict: ${CONFLICTS[kind]}`),
    ]
      .filter(Boolean)
      .join('. ');
</script>

{#snippet track(lane: ScheduleLane, turns: Turn[], person?: string)}
  {const slim = $derived(person !== undefined)}
  <Track {period} {turns} onselect={(...selected) => select(lane, selectedTurn(turns, ...selected))}>
    <div class={['track shifts', { slim }]} style:--rows={Math.max(2, ...turns.map(({ users }) => users.length))}>
      {#each turns as turn (turn.from)}
        <button
          aria-haspopup="dialog"
          title={labelOf(lane, turn)}
          style:--from={share(turn.from)}
          style:--until={share(turn.until)}
          data-from={turn.from}
          data-until={turn.until}
          onclick={() => onpick({ lane, turn })}
        >
          <span class="off">{labelOf(lane, turn)}</span>
          {#each turn.users as user (user)}
            <span class={['shift', colours.get(user), { changed: turn.mark }]} aria-hidden="true">
              {#if !slim}<ShiftName {user} you />{#if turn.users.length === 1}<span>{noteOf(turn)}</span>{/if}{/if}
            </span>
          {:else}
            <span class="shift gap" aria-hidden="true">
              {#if !slim}<b>Gap</b><span>Nobody on call</span>{/if}
            </span>
          {/each}
        </button>
      {/each}
      {#each conflictsIn(lane, period).filter(({ user }) => !slim || user === person) as conflict, i (i)}
        <span
          class={['clash', { echo: isEcho(conflict, lane) }]}
          aria-hidden="true"
          style:--from={share(moment(conflict.startsAt))}
          style:--until={share(moment(conflict.endsAt))}
        >
          {#if !isEcho(conflict, lane)}
            <span class="badge solid"><Icon name="warning" /><span>{CONFLICTS[conflict.kind]}</span></span>
          {/if}
        </span>
      {/each}
    </div>
  </Track>
{/snippet}

<div class="lanes" {@attach oneTabStop}>
  <div class="lane backdrop" aria-hidden="true">
    <div></div>
    <div class="track">
      {#each days as { from, until, date } (from)}
        {const weekday = $derived(new Date(date).getUTCDay())}
        <i
          class={{
            weekend: weekday % 6 === 0,
            ruled: weekday === 1 || days.length === 7,
            holiday: holidayOn(board, date),
          }}
          style:--from={share(from)}
          style:--until={share(until)}
        ></i>
      {/each}
      {#each hours as at (at)}<i class="ruled" style:--from={share(at)} style:--until={share(at)}></i>{/each}
      {#if isNow(period)}<i class="now" style:--from={share(minute)}></i>{/if}
    </div>
  </div>
  <div class="lane" aria-hidden="true">
    <div><small>Schedule</small></div>
    <div class="track dates" bind:clientWidth={width}>
      {#each hours as at (at)}
        <span class="hour" style:--from={share(at)}>{timeOfDay(at)}</span>
      {:else}
        {#each days as day (day.from)}
          <span class={{ today: isNow(day) }} style:--from={share(day.from)} style:--until={share(day.until)}>
            {isNow(day) && days.length < 28
              ? 'Today'
              : dateAs(day.date, { weekday: days.length < 28 ? 'short' : 'narrow' })}
            <b>{Number(day.date.slice(8))}</b>
          </span>
        {/each}
      {/each}
    </div>
  </div>
  {#each lanes as { lane, turns } (lane.schedule)}
    {const current = $derived(turns.find(isNow))}
    {const crowded = $derived(width > 0 && isCrowded(turns))}
    <div class={{ crowded }} role="group" aria-label={titleOf(lane)}>
      <div class="lane">
        <div>
          <a class="two" href={schedulePath(lane.schedule)} data-row><b><bdi>{titleOf(lane)}</bdi></b></a>
          <small>{lane.truncated ? 'Choose a shorter range' : stepOf(lane)}</small>
        </div>
        {#if width && !crowded}{@render track(lane, turns)}
        {:else if crowded && current}<small class="current">
            On call now: <b>{names(current.users)}</b>, until {wallClock(current.until)}
          </small>{/if}
      </div>
      {#each crowded ? rowsOf(turns) : [] as { user, own } (user)}
        <div class="lane member">
          <div>
            <span class={{ you: user === me.name, fire: !user }}>
              <bdi>{onCallName(user) || 'Nobody'}</bdi>{user === me.name ? ' (you)' : ''}
            </span>
          </div>
          {@render track(lane, own, user)}
        </div>
      {/each}
    </div>
  {/each}
  {#if away.length}<h3>Time off</h3>{/if}
  {#each away as user (user)}
    <div class="lane">
      <div><span class="person"><Avatar {user} mini /><bdi>{nameOf(user)}</bdi></span></div>
      <div class="track">
        {#each timeOff.filter((off) => off.user === user) as off (off.id)}
          <span
            class="absence"
            title={[daysOf(off), off.reason].filter(Boolean).join(': ')}
            style:--from={share(moment(off.startsAt))}
            style:--until={share(moment(off.endsAt))}
          >
            <span>{daysOf(off)}</span>
          </span>
        {/each}
      </div>
    </div>
  {/each}
</div>
<footer>
  {#each holidays as { date } (date)}
    <span>
      <i class="key holiday"></i>{dateAs(date, { day: 'numeric', month: 'short' })}: <bdi>{holidayOn(board, date)}</bdi>
    </span>
  {/each}
  <span><i class="key changed"></i>Override or swap</span>
  <span><i class="key absence"></i>Time off</span>
  <span><Icon name="warning" class="fire" /> Conflict</span>
  <SelectionHint />
</footer>

<style>
  .lanes {
    position: relative;
    isolation: isolate;
  }
  .lane {
    display: grid;
    grid-template-columns: 11.5rem minmax(0, 1fr);
  }
  .lanes > :nth-child(n + 3) {
    border-top: 1px solid var(--line);
  }
  .lane > :first-child {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-content: center;
    padding: 0.25rem 0.5rem 0.25rem var(--pad);
  }
  .crowded {
    padding-block: 0.375rem 0.625rem;
  }
  .lane.member > :first-child {
    padding-block: 0;
    font-size: var(--small);
    line-height: 1.2;
  }
  .member:hover {
    background: color-mix(in srgb, var(--you) 6%, transparent);
  }
  .person bdi {
    overflow: hidden;
    text-overflow: ellipsis;
  }
  h3 {
    padding: 0.375rem var(--pad);
    background: var(--canvas);
    color: var(--ink-2);
    font-size: var(--tiny);
    font-weight: 500;
  }
  .track {
    position: relative;
    min-height: 2.75rem;
    font-size: var(--tiny);
    white-space: nowrap;
  }
  .track > * {
    position: absolute;
    inset: 0.5rem auto 0.5rem calc(var(--from) + 1px);
    width: max(1px, var(--until) - var(--from) - 2px);
    overflow: hidden;
  }
  .backdrop {
    position: absolute;
    inset: 0;
    z-index: -1;
  }
  .backdrop i {
    inset: 0 auto 0 var(--from);
    width: calc(var(--until) - var(--from));
  }
  .ruled,
  .backdrop .track {
    border-left: 1px solid var(--line);
  }
  .weekend {
    background: var(--wash);
  }
  .holiday {
    background: var(--warn-wash);
  }
  .backdrop .now {
    top: 3.25rem;
    width: 2px;
    background: var(--you);
  }
  .dates {
    height: 3.25rem;
    color: var(--ink-2);
  }
  .dates > span {
    top: 0.3125rem;
    bottom: 0;
    display: grid;
    place-content: start center;
    justify-items: center;
    overflow: visible;
  }
  .dates > .hour {
    width: auto;
    padding: 0.75rem 0.375rem;
  }
  .dates b {
    width: 1.5rem;
    border-radius: 1rem;
    color: var(--ink);
    font-size: 0.8125rem;
    font-weight: 500;
    line-height: 1.5rem;
    text-align: center;
  }
  .today {
    color: var(--you);
    font-weight: 600;
  }
  .today b {
    background: var(--you-fill);
    color: var(--on-fill);
  }
  .shifts {
    min-height: calc(var(--rows) * 1.5rem + 1.25rem);
  }
  .shifts > * {
    inset-block: 0.625rem;
    border-radius: 0.3125rem;
    container-type: inline-size;
  }
  .slim {
    min-height: 1.75rem;
  }
  .slim > * {
    inset-block: 0.125rem;
  }
  .slim .shift:not(.gap) {
    background: color-mix(in srgb, var(--solid) 30%, var(--tint));
  }
  /* A short shift is easier to hit. */
  .slim button {
    overflow: visible;
  }
  .slim button::after {
    content: '';
    position: absolute;
    inset: 0 min(0px, 50% - 0.75rem);
  }
  .current {
    place-self: center start;
    margin-left: 0.5rem;
    padding: 0.125rem 0.5rem;
    border: 1px solid var(--line);
    border-radius: 1rem;
    background: var(--paper);
  }
  .slim .badge {
    align-self: center;
  }
  button {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-items: stretch;
    gap: 1px;
    min-height: 0;
    padding: 0;
    border: 0;
    background: none;
    box-shadow: none;
    font: inherit;
    text-align: left;
  }
  button:hover {
    outline: 2px solid var(--line-2);
  }
  .shift {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-content: center;
    padding-left: 0.5rem;
    border-left: 3px solid var(--solid);
    border-radius: inherit;
    background: var(--tint);
    color: var(--tone);
    line-height: 1.35;
  }
  .shift > * {
    overflow: hidden;
    text-overflow: ellipsis;
  }
  .shift b {
    font-size: 0.8125rem;
  }
  .changed {
    border: 1px dashed var(--tone, var(--ink-2));
  }
  .shift.changed {
    border-left: 3px solid var(--solid);
  }
  .gap {
    border: 1px solid var(--fire);
    background: var(--fire-wash);
    color: var(--fire);
  }
  .clash {
    display: flex;
    align-items: center;
    justify-content: end;
    border: 1.5px solid var(--fire);
    background: repeating-linear-gradient(
      135deg,
      color-mix(in srgb, var(--fire) 16%, transparent) 0 2px,
      transparent 0 7px
    );
    pointer-events: none;
  }
  .echo {
    background: none;
  }
  .badge {
    align-self: end;
    margin: 2px;
    padding: 0.0625rem 0.25rem;
  }
  .absence {
    display: flex;
    align-items: center;
    border: 1px solid var(--edge);
    border-radius: 0.3125rem;
    background: repeating-linear-gradient(135deg, var(--line-2) 0 1.5px, var(--paper) 0 7px);
    font-weight: 500;
  }
  .absence span {
    margin-left: 0.3125rem;
    padding: 0 0.25rem;
    border-radius: 0.1875rem;
    background: var(--paper);
  }
  .key {
    display: inline-block;
    width: 1.25rem;
    height: 0.75rem;
    margin-right: 0.375rem;
    border-radius: 0.1875rem;
    vertical-align: -0.0625rem;
  }
  .key.holiday {
    border: 1px solid var(--warn);
  }
  @container (5rem < width < 6.5rem) {
    .badge :global(.icon) {
      display: none;
    }
  }
  @container (max-width: 5rem) {
    .shift {
      padding-left: 0.1875rem;
    }
    .shift > span,
    .badge span {
      display: none;
    }
  }
  @container (max-width: 2.25rem) {
    .gap b {
      display: none;
    }
    .shift,
    .badge {
      margin: 0;
      padding: 0 1px;
    }
  }
</style>
