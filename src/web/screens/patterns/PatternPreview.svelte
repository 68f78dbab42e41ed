<!-- The shifts that a pattern would produce, from a dry run: a row for each day, or for each week. -->
<script lang="ts">
  import { RiskKind } from '$proto/common_pb';
  import { clock, isoDate, startOfDay, wire, zone } from '../../api/time';
  import Icon from '../../parts/Icon.svelte';
  import Conflicts from '../oncall/Conflicts.svelte';
  import { Preview } from '../oncall/preview.svelte';
  import Risks from '../oncall/Risks.svelte';
  import ShiftName from '../oncall/ShiftName.svelte';
  import { coloursOf, lastMonday, names, period, periodOf, schedules, turnOf } from '../oncall/shifts';
  import { dateAs, periodTitle } from '../timeline/board';
  import { shareOf } from '../timeline/lanes';
  import { cityOf } from './clocks';
  import { PATTERNS, WEEKDAYS, type Pattern, type PlannedSchedule } from './patterns';

  const { planned, problem, pattern }: { planned: PlannedSchedule[]; problem: string; pattern: Pattern } = $props();
  const UNUSED_NAME = `preview-${Date.now()}`;
  const hourly = $derived(pattern === 'office' || pattern === 'sun');
  let page = $state(0);
  const columns = $derived(hourly ? ['00:00', '06:00', '12:00', '18:00'] : WEEKDAYS.map((day) => day.slice(0, 3)));
  const rows = $derived.by(() => {
    const [first, days, length] = hourly ? [clock(), 1, 10] : [lastMonday(clock()), 7, 6];
    const start = (row: number): number => startOfDay(first, (page * length + row) * days);
    return Array.from({ length }, (_, i) => ({ from: start(i), until: start(i + 1) }));
  });
  const shown = $derived({ from: rows[0].from, until: rows.at(-1)!.until });

  const check = new Preview(
    () =>
      planned
        .map(({ timeZone, layers }) => ({
          schedule: { name: UNUSED_NAME, timeZone, layers: layers.filter(({ users }) => users.length) },
          dryRun: true,
          preview: { startsAt: wire(shown.from), endsAt: wire(shown.until) },
        }))
        .filter(({ schedule }) => schedule.layers.length),
    (requests, options) => Promise.all(requests.map((request) => schedules.createSchedule(request, options))),
  );
  const results = $derived(check.result ?? []);
  const lanes = $derived(results.map(({ shifts }) => shifts.map(turnOf).filter(({ users }) => users.length)));
  const colours = $derived(coloursOf(lanes.flat()));
  const gap = $derived(results.flatMap(({ gaps }) => gaps).at(0));
  const unreachable = $derived(
    results.flatMap(({ risks }) => risks).filter(({ kind }) => kind === RiskKind.UNREACHABLE),
  );
</script>

<div class="stack tight">
  <section class="card" aria-label="Preview">
    <header>
      <div class="grow">
        <h2>{periodTitle(shown)}</h2>
        <small>Preview in {cityOf($zone)} time{planned.length > 1 ? ', primary above secondary' : ''}</small>
      </div>
      <button class="square" aria-label="Earlier" disabled={!page} onclick={() => page--}><Icon name="left" /></button>
      <button class="square" aria-label="Later" onclick={() => page++}><Icon name="right" /></button>
    </header>
    <div
      class="grid"
      style:--columns={columns.length}
      style:--height={hourly ? '1.75rem' : lanes.length > 1 ? '1.375rem' : '2.75rem'}
    >
      <span></span>
      <div class="axis" aria-hidden="true">
        {#each columns as column (column)}<span>{column}</span>{/each}
      </div>
      {#each rows as row (row.from)}
        <time>
          {dateAs(
            isoDate(row.from),
            hourly ? { weekday: 'short', day: 'numeric' } : { day: 'numeric', month: 'short' },
          )}
        </time>
        <div class="tracks">
          {#each lanes as turns, i (i)}
            <div class="track">
              {#each turns.filter(({ from, until }) => until > row.from && from < row.until) as { from, until, users } (from)}
                {const label = $derived(`${names(users)}: ${period(from, until)}`)}
                <div
                  class={colours.get(users[0])}
                  role="img"
                  aria-label={label}
                  title={label}
                  style:--from={shareOf(row, from)}
                  style:--until={shareOf(row, until)}
                >
                  <ShiftName user={users[0]} />
                </div>
              {/each}
            </div>
          {:else}<div class="track"></div>{/each}
        </div>
      {/each}
    </div>
    <footer>
      <p role="status">
        {#if problem}<span class="warn">{problem}</span>
        {:else if check.error}<span class="warn">No preview: {check.error}</span>
        {:else if gap}<span class="fire">Nobody is on call: {periodOf(gap)}.</span>
        {:else if results.length}<span class="ok"><Icon name="check" /> No gaps in the next 400 days.</span>
        {:else}Loading{/if}
      </p>
      <p>{PATTERNS[pattern].about}</p>
    </footer>
  </section>
  <Risks users={unreachable.map(({ user }) => user)} />
  {#each results as { shiftReport }, i (i)}<Conflicts of={shiftReport} editor asksForCover />{/each}
</div>

<style>
  footer p {
    width: 100%;
  }
  .grid {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    align-items: center;
    column-gap: 0.5rem;
    padding: 0.375rem var(--pad) 0.625rem;
    color: var(--ink-2);
    font-size: var(--tiny);
  }
  .axis {
    display: grid;
    grid-template-columns: repeat(var(--columns), 1fr);
    padding-bottom: 0.25rem;
  }
  .tracks {
    padding-block: 1px;
    border-top: 1px solid var(--line);
    background: linear-gradient(to right, var(--line) 1px, transparent 1px) 0 0 / calc(100% / var(--columns)) 100%;
  }
  .tracks:has(.track + .track) {
    padding-block: 0.375rem;
  }
  .track {
    position: relative;
    height: var(--height);
  }
  .track > div {
    position: absolute;
    inset: 1px auto 1px var(--from);
    display: grid;
    align-items: center;
    width: max(1px, var(--until) - var(--from) - 2px);
    overflow: hidden;
    border-radius: 0.25rem;
    background: var(--tint);
    box-shadow: inset 2px 0 var(--solid);
    color: var(--tone);
    text-align: center;
  }
</style>
