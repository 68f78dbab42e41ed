<!-- One half of a swap: a week, a single shift, or any other period. -->
<script lang="ts">
  import { clock, fromField, HOUR, toField } from '../../api/time';
  import { count } from '../../api/words';
  import type { Period } from '../timeline/board';
  import { period } from './shifts';
  import { overlap, shiftsIn, type Swappable } from './swaps';

  const {
    label,
    of,
    value,
    onchange,
  }: { label: string; of: Swappable; value: Period; onchange: (value: Period) => void } = $props();
  const LISTED = 14;
  let typing = $state(false);
  const isChosen = ({ from, until }: Period): boolean =>
    until === value.until && (from === value.from || Math.max(from, value.from) <= clock());
  const listed = $derived(typing ? undefined : [...of.weeks, ...of.shifts].find(isChosen));
  const inside = $derived(shiftsIn(of, value));
  const length = $derived(
    inside.reduce((ms, { from, until }) => ms + Math.min(until, value.until) - Math.max(from, value.from, clock()), 0),
  );
  const week = $derived(of.weeks.find((one) => overlap(one, value) && shiftsIn(of, one).length > inside.length));

  function choose(chosen: Period | ''): void {
    typing = !chosen;
    if (chosen) onchange(chosen);
  }

  function type(end: keyof Period, text: string): void {
    typing = true;
    if (fromField(text)) onchange({ ...value, [end]: fromField(text) });
  }
</script>

{#snippet group(title: string, periods: Period[])}
  {#if periods.length}
    <optgroup label={title}>
      {#each periods.filter((one, i) => i < LISTED || overlap(one, value)) as one (one)}<option value={one}>
          {period(one.from, one.until)}
        </option>{/each}
    </optgroup>
  {/if}
{/snippet}

<div class="field">
  <label>
    {label}
    <select bind:value={() => listed ?? '', choose}>
      {@render group('Whole weeks', of.weeks)}
      {@render group('Single shifts', of.shifts)}
      <option value="">Other period</option>
    </select>
  </label>
  {#if !listed}
    <div class="fields">
      <label>
        From <input
          type="datetime-local"
          required
          value={toField(value.from)}
          onchange={({ currentTarget }) => type('from', currentTarget.value)}
        />
      </label>
      <label>
        Until <input
          type="datetime-local"
          required
          value={toField(value.until)}
          onchange={({ currentTarget }) => type('until', currentTarget.value)}
        />
      </label>
    </div>
  {/if}
  <div class="row wrap">
    <small class="grow">{count(inside.length, 'shift')}, {count(Math.round(length / HOUR), 'hour')}</small>
    {#if week}<button type="button" class="compact" onclick={() => choose(week)}>
        Whole week ({shiftsIn(of, week).length} shifts)
      </button>{/if}
  </div>
</div>
