<!-- The timeline on a phone: day by day, each shift and each time off where it begins. -->
<script lang="ts">
  import { clock, isoDate, moment, timeOfDay } from '../../api/time';
  import Avatar from '../../parts/Avatar.svelte';
  import Icon from '../../parts/Icon.svelte';
  import { me, nameOf } from '../../shell/who.svelte';
  import { daysOf } from '../oncall/absence';
  import { dateTime, names, titleOf } from '../oncall/shifts';
  import { CONFLICTS, dateAs, daysIn, holidayOn, type Board, type Period } from './board';
  import { touches, turnsOf, type Picked } from './lanes';
  import { oneTabStop } from './tabStop';

  const { board, period, onpick }: { board: Board; period: Period; onpick: (picked: Picked) => void } = $props();
  const ROWS = 60;
  let limit = $state(ROWS);

  // A period that contains the present starts there.
  const current = $derived(period.from <= clock() && clock() < period.until);
  const start = $derived(board && current ? clock() : period.from);
  const shifts = $derived(
    board.lanes
      .flatMap((lane) => turnsOf(lane).map((turn) => ({ lane, turn })))
      .filter(({ turn }) => !turn.skipped && turn.until > start && turn.from < period.until)
      .sort((a, b) => Math.max(a.turn.from, start) - Math.max(b.turn.from, start)),
  );
  const until = $derived(shifts.at(limit)?.turn.from ?? period.until);
  const days = $derived(
    daysIn(period)
      .filter((day) => day.until > start && day.from <= Math.max(until, start))
      .map((day) => {
        const begins = (at: number) => day.from <= Math.max(at, start) && Math.max(at, start) < day.until;
        return {
          date: day.date,
          shifts: shifts.slice(0, limit).filter(({ turn }) => begins(turn.from)),
          timeOff: board.timeOff.filter((off) => moment(off.endsAt) > start && begins(moment(off.startsAt))),
          holiday: holidayOn(board, day.date),
        };
      })
      .filter((day) => day.shifts.length || day.timeOff.length || day.holiday),
  );

  const conflictsOf = ({ lane, turn }: Picked) =>
    new Set(
      board.conflicts
        .filter((c) => c.schedule === lane.schedule && turn.users.includes(c.user) && touches(c, turn))
        .map(({ kind }) => CONFLICTS[kind]),
    );
</script>

<div {@attach oneTabStop}>
  {#each days as day (day.date)}
    <h3>
      {day.date === isoDate(clock()) ? 'Today, ' : ''}{dateAs(day.date, {
        weekday: 'short',
        day: 'numeric',
        month: 'long',
      })}
      {#if day.holiday}<span class="badge warn"><bdi>{day.holiday}</bdi></span>{/if}
    </h3>
    <ul>
      {#each day.shifts as { lane, turn } (`${lane.schedule} ${turn.from}`)}
        <li>
          <button aria-haspopup="dialog" onclick={() => onpick({ lane, turn })}>
            <span class="when">{turn.from <= start && current ? 'Now' : timeOfDay(Math.max(turn.from, start))}</span>
            {#if turn.users.length}<Avatar user={turn.users[0]} />{:else}<span class="tile fire">
                <Icon name="warning" />
              </span>{/if}
            <span class="grow">
              <b class={{ fire: !turn.users.length }}>
                {names(turn.users)}{turn.users.includes(me.name) ? ' (you)' : ''}
              </b>
              {#if turn.mark}<span class="badge">{turn.mark}</span>{/if}
              {#each conflictsOf({ lane, turn }) as label (label)}
                <span class="badge solid"><Icon name="warning" />{label}</span>
              {/each}
              <small><bdi>{titleOf(lane)}</bdi>, until {dateTime(turn.until)}</small>
            </span>
            <Icon name="right" class="dim" />
          </button>
        </li>
      {/each}
      {#each day.timeOff as off (off.id)}
        <li class="away">
          <span class="when"></span>
          <span class="tile"><Icon name="calendar" /></span>
          <span class="grow"><b><bdi>{nameOf(off.user)}</bdi></b><small>Time off, {daysOf(off)}</small></span>
        </li>
      {/each}
    </ul>
  {:else}
    <p class="body dim">No shifts are known for this period.</p>
  {/each}
</div>
{#if shifts.length > limit}<footer>
    <button class="link" onclick={() => (limit += 4 * ROWS)}>Show later shifts</button>
  </footer>{/if}

<style>
  h3 {
    padding: 0.375rem var(--pad);
    background: var(--canvas);
    color: var(--ink-2);
    font-size: var(--small);
  }
  h3 .badge {
    white-space: normal;
  }
  li,
  ul + h3 {
    border-top: 1px solid var(--line);
  }
  li button,
  .away {
    display: flex;
    align-items: center;
    gap: 0.625rem;
    width: 100%;
    padding: 0.5rem 0.5rem 0.5rem var(--pad);
  }
  li button {
    border: 0;
    border-radius: 0;
    box-shadow: none;
    font: inherit;
    text-align: left;
    white-space: normal;
    outline-offset: -2px;
  }
  .when {
    flex: none;
    width: 2.5rem;
    color: var(--ink-2);
    font-size: var(--small);
    font-variant-numeric: tabular-nums;
    white-space: nowrap;
  }
  b {
    font-weight: 500;
  }
</style>
