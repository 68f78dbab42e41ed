<!-- One row of shifts, in which a period can be selected. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { DAY, HOUR, MINUTE, startOfDay } from '../../api/time';
  import { me } from '../../shell/who.svelte';
  import { period as inWords, type Turn } from '../oncall/shifts';
  import type { Period } from './board';
  import { shareOf } from './lanes';
  import { Selection } from './selection.svelte';

  interface Props {
    period: Period;
    turns: Turn[];
    onselect: (selected: Period, start: Period) => void;
    children: Snippet;
  }
  const { period, turns, onselect, children }: Props = $props();
  const SNAP_PX = 8,
    WHOLE_PX = 64; // a narrower shift is selected as a whole
  let element: HTMLElement;

  function at({ x }: PointerEvent): Period {
    const { left, width } = element.getBoundingClientRect(),
      length = period.until - period.from,
      pixel = length / width,
      time = period.from + Math.min(Math.max(x - left, 0), width) * pixel;
    const turn = turns.find(({ from, until }) => from <= time && time < until);
    if (turn && turn.until - turn.from < WHOLE_PX * pixel) return turn;
    const midnight = startOfDay(time),
      step = length < 2 * DAY ? 15 * MINUTE : length < 8 * DAY ? HOUR : 3 * HOUR,
      edges = [...turns.flatMap(({ from, until }) => [from, until]), midnight, startOfDay(time, 1)];
    const snapped =
      edges.find((edge) => Math.abs(edge - time) < SNAP_PX * pixel) ??
      midnight + Math.round((time - midnight) / step) * step;
    return { from: snapped, until: snapped };
  }
  const selection = new Selection(at, (...selected) => onselect(...selected));
</script>

<div class="area" bind:this={element} {@attach me.responds && selection.area}>
  {@render children()}
  {#if selection.period}
    {const { from, until } = $derived(selection.period)}
    <div
      class={['selection', { late: from + until > period.from + period.until }]}
      style:--from={shareOf(period, from)}
      style:--until={shareOf(period, until)}
    >
      <span role="status">{inWords(from, until)}</span>
    </div>
  {/if}
</div>

<style>
  .area {
    position: relative;
    display: grid;
    touch-action: pan-y pinch-zoom;
    -webkit-user-select: none;
    user-select: none;
  }
  .selection {
    position: absolute;
    inset: 0 calc(100% - var(--until)) 0 var(--from);
    border: 2px solid var(--you);
    border-radius: var(--round);
    background: color-mix(in srgb, var(--you) 14%, transparent);
    pointer-events: none;
  }
  span {
    position: absolute;
    bottom: calc(100% + 0.25rem);
    padding: 0.125rem 0.5rem;
    border-radius: var(--round);
    background: var(--you-fill);
    color: var(--on-fill);
    font-size: var(--tiny);
    white-space: nowrap;
  }
  .late span {
    right: 0;
  }
</style>
