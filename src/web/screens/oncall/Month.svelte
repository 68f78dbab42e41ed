<!-- A month of shifts, with a colour per person. Shifts that differ from `before` are marked as changed. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { clock, fromField, HOUR, isoDate, MINUTE, startOfDay, timeOfDay, zone } from '../../api/time';
  import Icon from '../../parts/Icon.svelte';
  import Person from '../../parts/Person.svelte';
  import { me } from '../../shell/who.svelte';
  import type { Period } from '../timeline/board';
  import { selectedTurn, shareOf } from '../timeline/lanes';
  import { Selection, shiftAround } from '../timeline/selection.svelte';
  import SelectionHint from '../timeline/SelectionHint.svelte';
  import { oneTabStop } from '../timeline/tabStop';
  import ShiftName from './ShiftName.svelte';
  import { addMonths, coloursOf, cut, gridOf, names, period, thisMonth, type Turn } from './shifts';

  interface Props {
    month: string;
    turns: Turn[];
    before?: Turn[];
    note?: string;
    unread?: boolean; // the shifts are still loading, or have failed to load
    onpick?: (turn: Turn, selected?: boolean) => void; // makes the shifts buttons
    children?: Snippet; // further controls
  }
  let { month = $bindable(), turns, before = [], note = '', unread = false, onpick, children }: Props = $props();
  const WEEKDAYS = ['Mon', 'Tue', 'Wed', 'Thu', 'Fri', 'Sat', 'Sun'];
  const PER_DAY = 6;
  const format = (date: string, options: Intl.DateTimeFormatOptions) =>
    new Date(date).toLocaleDateString('en-GB', { ...options, timeZone: 'UTC' });

  const grid = $derived(gridOf(month));
  const weeks = $derived(
    Array.from({ length: 6 }, (_, i) => ({
      from: startOfDay(grid.from, 7 * i),
      until: startOfDay(grid.from, 7 * i + 7),
    })),
  );
  const inGrid = $derived(turns.filter((turn) => turn.until > grid.from && turn.from < grid.until));
  const colours = $derived(coloursOf(inGrid));
  // Bars of a few hours have no room for a name, so such shifts are listed under their day.
  const listed = $derived(inGrid.filter((turn) => turn.until - turn.from < 20 * HOUR).length > inGrid.length / 2 + 2);
  function turnsOfDay(from: number, until: number) {
    const touching = inGrid.filter((turn) => turn.until > from && turn.from < until);
    return touching.filter((turn) => turn.from >= from || touching.length === 1);
  }
  const inMonth = $derived(cut(turns, fromField(`${month}-01`), fromField(`${addMonths(month, 1)}-01`)));
  const hoursOf = (user: string) =>
    Math.round(inMonth.reduce((ms, turn) => ms + (turn.users.includes(user) ? turn.until - turn.from : 0), 0) / HOUR);

  const previous = (turn: Turn) =>
    cut(before, Math.max(turn.from, clock() + MINUTE), turn.until).find(
      (old) => old.users.toSorted().join() !== turn.users.toSorted().join(),
    );

  // Dragging selects whole days, or whole shifts if they are listed.
  function at({ target, x }: PointerEvent): Period | undefined {
    const week = (target as Element).closest<HTMLElement>('[data-week]');
    if (listed || !week) return shiftAround(target);
    const { left, width } = week.getBoundingClientRect(),
      from = startOfDay(Number(week.dataset.week), Math.floor((7 * (x - left)) / width));
    return cut([{ from: 0, until: Infinity, users: [], ...shiftAround(target) }], from, startOfDay(from, 1)).at(0);
  }
  const selection = new Selection(at, (...chosen) => {
    const turn = selectedTurn(turns, ...chosen);
    if (turn) onpick?.(turn, true);
  });
  const selectable = $derived(!!onpick && me.responds);
  const selected = $derived(selection.period && selectedTurn(turns, selection.period, selection.start!));
</script>

{#snippet bar(turn: Turn, from: number, until: number)}
  {const share = (ms: number) => shareOf({ from, until }, ms)}
  {const was = $derived(previous(turn))}
  {const change = $derived(was ? `Was ${names(was.users)}` : turn.mark)}
  {const label = $derived(
    `${turn.skipped ? 'Skipped' : names(turn.users)}: ${period(turn.from, turn.until)}${change ? ` (${change})` : ''}`,
  )}
  <svelte:element
    this={onpick ? 'button' : 'div'}
    class="bar"
    role={onpick ? 'button' : 'img'}
    aria-label={onpick ? undefined : label}
    title={label}
    style:--from={share(turn.from)}
    style:--until={share(turn.until)}
    data-from={turn.from}
    data-until={turn.until}
    onclick={() => onpick?.(turn)}
  >
    {#if onpick}<span class="off">{label}</span>{/if}
    {#each turn.users as user (user)}
      <span class={['shift', colours.get(user), { changed: change || turn.preview }]} aria-hidden="true">
        <ShiftName {user} />
        {#if turn.users.length === 1}
          <span>
            {listed
              ? turn.from >= from
                ? timeOfDay(turn.from)
                : ''
              : (change ??
                (Math.max(from, turn.from) <= clock() && clock() < Math.min(until, turn.until)
                  ? 'On call now'
                  : turn.from >= from
                    ? `From ${timeOfDay(turn.from)}`
                    : ''))}
          </span>
        {/if}
      </span>
    {:else}
      <span class={['shift', turn.skipped ? 'skipped' : 'gap']} aria-hidden="true">
        {#if turn.skipped}Skipped{:else}<b>Gap</b>{/if}
      </span>
    {/each}
    {#if selected && selected.users[0] === turn.users[0] && selected.from < Math.min(until, turn.until) && selected.until > Math.max(from, turn.from)}
      {const [part] = $derived(cut([turn], from, until))}
      <span class="selected" style:--from={shareOf(part, selected.from)} style:--until={shareOf(part, selected.until)}
      ></span>
    {/if}
  </svelte:element>
{/snippet}

<section class="card" aria-label="Calendar">
  <header class="wrap">
    <div class="grow title-block">
      <h2 aria-live="polite">{format(month, { month: 'long', year: 'numeric' })}</h2>
      <small aria-live="polite">
        {selected ? period(selected.from, selected.until) : `${note}Times in ${zone.value}`}
      </small>
    </div>
    {@render children?.()}
    <button type="button" class="compact" onclick={() => (month = thisMonth())}>Today</button>
    <button type="button" class="square" aria-label="Previous month" onclick={() => (month = addMonths(month, -1))}>
      <Icon name="left" />
    </button>
    <button type="button" class="square" aria-label="Next month" onclick={() => (month = addMonths(month, 1))}>
      <Icon name="right" />
    </button>
  </header>
  <div class="weekdays" aria-hidden="true">
    {#each WEEKDAYS as day (day)}<span>{day}</span>{/each}
  </div>
  <div class="weeks" {@attach selectable && selection.area} {@attach oneTabStop}>
    {#each weeks as { from, until } (from)}
      {const shown = $derived(turns.filter((turn) => turn.until > from && turn.from < until))}
      <div class="week" data-week={from}>
        {#each WEEKDAYS as day, i (day)}
          {const date = $derived(isoDate(startOfDay(from, i)))}
          <time datetime={date} aria-hidden="true" aria-current={date === isoDate(clock()) ? 'date' : undefined}>
            {format(date, { day: 'numeric', month: date.endsWith('-01') ? 'short' : undefined })}
          </time>
        {/each}
        {#if listed}
          {#each WEEKDAYS as day, i (day)}
            {const [start, end] = $derived([startOfDay(from, i), startOfDay(from, i + 1)])}
            {const ofDay = $derived(turnsOfDay(start, end))}
            <div class="listed">
              {#each ofDay.slice(0, PER_DAY) as turn (turn.from)}{@render bar(turn, start, end)}{/each}
              {#if ofDay.length > PER_DAY}+{ofDay.length - PER_DAY}{/if}
            </div>
          {/each}
        {:else if shown.length}
          <div class="bars" style:--rows={Math.max(2, ...shown.map((turn) => turn.users.length))}>
            {#each shown as turn (turn.from)}{@render bar(turn, from, until)}{/each}
          </div>
        {/if}
      </div>
    {/each}
  </div>
  <footer>
    {#each colours as [user, colour] (user)}
      <span><i class={colour}></i><Person {user} /> <span class="num">· {hoursOf(user)} h</span></span>
    {:else}{#if !unread}No shifts in this month. Shifts are planned 400 days ahead.{/if}{/each}
    {#if selectable}<SelectionHint />{/if}
  </footer>
</section>

<style>
  .title-block {
    flex-basis: 9rem;
  }
  .weeks {
    -webkit-user-select: none;
    user-select: none;
  }
  .selected {
    position: absolute;
    inset: 0 calc(100% - var(--until)) 0 var(--from);
    border: 2px solid var(--you);
    border-radius: 0.3125rem;
    background: color-mix(in srgb, var(--you) 14%, transparent);
  }
  .bars {
    position: relative;
    grid-column: 1 / -1;
    height: calc(var(--rows) * 1.3125rem);
  }
  .bar {
    position: absolute;
    inset: 0 auto 0 var(--from);
    display: grid;
    gap: 1px;
    width: max(1px, var(--until) - var(--from) - 2px);
    overflow: hidden;
    container-type: inline-size;
  }
  button.bar {
    grid-template-columns: minmax(0, 1fr);
    place-content: stretch;
    align-items: stretch;
    min-height: 0;
    padding: 0;
    border: 0;
    background: none;
    box-shadow: none;
    font: inherit;
    text-align: left;
  }
  .listed {
    display: grid;
    align-content: start;
    gap: 2px;
    padding: 0 3px 0 2px;
  }
  .listed .bar {
    position: relative;
    inset: auto;
    width: auto;
  }
  .listed .shift {
    flex-direction: row;
    align-items: center;
    justify-content: space-between;
    gap: 0.125rem;
    min-height: 1.5rem;
    padding: 0 0.1875rem;
  }
  .listed .shift :global(b) {
    flex: 1;
    font-size: inherit;
  }
  .listed .shift span {
    flex: none;
    font-size: 0.6875rem;
  }
  .week,
  .weekdays {
    display: grid;
    grid-template-columns: repeat(7, minmax(0, 1fr));
    color: var(--ink-2);
    font-size: var(--tiny);
  }
  .weekdays span {
    padding: 0.375rem 0.625rem;
    background: var(--canvas);
    font-weight: 500;
  }
  .week {
    padding-bottom: 0.625rem;
    border-top: 1px solid var(--line);
    background: linear-gradient(to left, var(--line) 1px, transparent 1px) 0 0 / calc((100% + 1px) / 7) 100%;
  }
  .week > time {
    justify-self: start;
    margin: 0.3125rem 0.25rem;
    padding: 0.0625rem 0.375rem;
    border-radius: 1rem;
  }
  .week > time[aria-current] {
    background: var(--ink);
    color: var(--paper);
    font-weight: 600;
  }
  .shift {
    display: flex;
    flex-direction: column;
    justify-content: center;
    padding: 0 0.5rem;
    overflow: hidden;
    border-left: 3px solid var(--solid);
    border-radius: 0.3125rem;
    background: var(--tint);
    color: var(--tone);
    line-height: 1.3;
    white-space: nowrap;
  }
  .shift b {
    font-size: 0.8125rem;
  }
  .changed {
    border: 1px dashed var(--tone);
    border-left: 3px solid var(--solid);
  }
  .skipped {
    border: 1px dashed var(--line);
    background: none;
    color: var(--ink-2);
  }
  .gap {
    border: 1px solid var(--fire);
    background: var(--fire-wash);
    color: var(--fire);
  }
  @media (max-width: 47.99rem) {
    .shift {
      padding: 0 0.1875rem;
      font-size: 0.6875rem;
    }
    .shift b {
      font-size: var(--tiny);
    }
  }
  .shift > * {
    overflow: hidden;
    text-overflow: ellipsis;
  }
  i {
    display: inline-block;
    width: 0.75rem;
    height: 0.75rem;
    margin-right: 0.375rem;
    border: 2px solid var(--solid);
    border-radius: 0.1875rem;
    background: var(--tint);
    vertical-align: -0.0625rem;
  }
  @container (max-width: 5rem) {
    .shift {
      padding: 0 0.125rem;
    }
    .shift span {
      display: none;
    }
    .shift b {
      text-overflow: clip;
    }
  }
  @container (max-width: 2.25rem) {
    .shift b {
      display: none;
    }
  }
</style>
