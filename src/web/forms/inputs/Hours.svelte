<!-- Weekly time windows: a list of watchfire.v1.Hours. -->
<script lang="ts">
  import Icon from '../../parts/Icon.svelte';
  import { WEEKDAYS } from '../conflicts';
  import type { InputProps } from '../fields';

  interface TimeWindow {
    starts: string;
    ends: string;
    weekdays: number[];
  }
  const { value = [], onchange }: InputProps<TimeWindow[], 'hours'> = $props();
  const EVERY_DAY = [1, 2, 3, 4, 5, 6, 7];
  const edit = (i: number, part: Partial<TimeWindow>) =>
    onchange(value.map((old, k) => (k === i ? { ...old, ...part } : old)));
  const add = () => onchange([...value, { starts: '09:00', ends: '17:00', weekdays: [1, 2, 3, 4, 5] }]);
</script>

{#each value as { starts, ends, weekdays }, i (i)}
  {const days = $derived(weekdays.length ? weekdays : EVERY_DAY)}
  <div class="row wrap" role="group" aria-label="Time window {i + 1}">
    <div class="segments days">
      {#each EVERY_DAY as day (day)}
        <!-- The last day stays checked, because no days means every day. -->
        <label>
          <input
            type="checkbox"
            checked={days.includes(day)}
            disabled={days.length === 1 && days[0] === day}
            onchange={() => edit(i, { weekdays: EVERY_DAY.filter((one) => days.includes(one) !== (one === day)) })}
          />{WEEKDAYS[day - 1]}
        </label>
      {/each}
    </div>
    <div class="row times">
      <input type="time" aria-label="From" bind:value={() => starts, (starts) => edit(i, { starts })} />
      to
      <input type="time" aria-label="Until" bind:value={() => ends, (ends) => edit(i, { ends })} />
      <button
        type="button"
        class="square plain"
        aria-label="Remove time window {i + 1}"
        onclick={() => onchange(value.filter((_, k) => k !== i))}
      >
        <Icon name="x" />
      </button>
    </div>
    {#if !starts || !ends}<small>An empty time means midnight.</small>{:else if ends <= starts}<small>
        Ends on the next day.
      </small>{/if}
  </div>
{/each}
<div><button type="button" class="compact add" onclick={add}><Icon name="plus" />Add time window</button></div>

<style>
  .segments {
    flex: 1 1 17rem;
    gap: 2px;
  }
  .segments label:has(:checked) {
    background: var(--you-fill);
    box-shadow: none;
    color: var(--on-fill);
  }
  .times {
    gap: 0.25rem;
    min-width: 0;
    white-space: nowrap;
  }
  .times input {
    padding-inline: 0.25rem;
  }
</style>
