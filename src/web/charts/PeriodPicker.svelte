<!-- Chooses the period of a screen's charts: a preset, or a first and a last day. Its children follow in the same row. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { clock, isoDate } from '../api/time';
  import { setParams } from '../shell/router.svelte';
  import { datesOf, type Period, type Preset } from './period';

  interface Props {
    presets: Preset[];
    period: Period & { preset: string };
    choice?: Snippet<[(preset: string) => void]>; // replaces the list of presets
    children?: Snippet;
  }
  const { presets, period, choice, children }: Props = $props();
  const choose = (range: string) => setParams({ range, from: '', to: '' });
  const dates = $derived(datesOf(period));

  // A date is invalid while it is being typed. The other date gives way if the two would cross.
  function setDate(end: 'from' | 'to', { value, validity }: HTMLInputElement) {
    if (!validity.valid) return;
    const next = { ...dates, [end]: value };
    setParams({ range: '', ...(next.from > next.to ? { from: value, to: value } : next) });
  }
</script>

<div class="toolbar">
  {#if choice}
    {@render choice(choose)}
  {:else}
    <select aria-label="Period" bind:value={() => period.preset, choose}>
      {#each presets as { id, label } (id)}<option value={id}>{label}</option>{/each}
      {#if !period.preset}<option value="">Custom range</option>{/if}
    </select>
  {/if}
  <div class="row dates">
    <input
      type="date"
      aria-label="First day"
      required
      min="2000-01-01"
      max={isoDate(clock())}
      value={dates.from}
      onchange={({ currentTarget }) => setDate('from', currentTarget)}
    />
    <span class="dim">to</span>
    <input
      type="date"
      aria-label="Last day"
      required
      min="2000-01-01"
      max="2999-12-31"
      value={dates.to}
      onchange={({ currentTarget }) => setDate('to', currentTarget)}
    />
  </div>
  {@render children?.()}
</div>

<style>
  span {
    flex: none;
  }
  @media (max-width: 47.99rem) {
    select,
    input {
      flex: 1;
    }
    select + .dates {
      order: 1;
    }
    .dates {
      width: 100%;
    }
  }
</style>
