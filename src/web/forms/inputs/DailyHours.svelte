<!-- The time of day of something that repeats monthly: a list of watchfire.v1.Hours without weekdays. -->
<script lang="ts">
  import type { InputProps } from '../fields';

  interface TimeWindow {
    starts: string;
    ends: string;
  }
  const { value, onchange, control }: InputProps<TimeWindow[]> = $props();
  const windows = $derived(value?.length ? value : [{ starts: '', ends: '' }]);
  const edit = (i: number, part: Partial<TimeWindow>) =>
    onchange(windows.map((old, k) => (k === i ? { ...old, ...part } : old)));
</script>

{#each windows as { starts, ends }, i (i)}
  <div class="row wrap">
    <input
      {...i === 0 ? control : { 'aria-label': 'From' }}
      type="time"
      bind:value={() => starts, (starts) => edit(i, { starts })}
    />
    to
    <input type="time" aria-label="Until" bind:value={() => ends, (ends) => edit(i, { ends })} />
    {#if !starts && !ends}<small>All day.</small>
    {:else if !starts || !ends}<small>An empty time means midnight.</small>
    {:else if ends <= starts}<small>Ends on the next day.</small>{/if}
  </div>
{/each}

<style>
  input {
    width: auto;
  }
</style>
