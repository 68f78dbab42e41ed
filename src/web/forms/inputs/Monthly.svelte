<!-- A day of each month, as the API writes it: "second tuesday", "last day" or "day 15". -->
<script lang="ts">
  import { word } from '../../api/words';
  import type { InputProps } from '../fields';

  const { value = '', onchange, control }: InputProps<string> = $props();
  const WEEKS = ['first', 'second', 'third', 'fourth', 'last'],
    WEEKDAYS = ['monday', 'tuesday', 'wednesday', 'thursday', 'friday', 'saturday', 'sunday'],
    DAYS = Array.from({ length: 31 }, (_, i) => `${i + 1}`);
  const [which, day] = $derived(value.split(' '));
  const daysOf = (choice: string) => (choice === 'day' ? DAYS : choice === 'last' ? [...WEEKDAYS, 'day'] : WEEKDAYS);
  const setWhich = (next: string) => onchange(next && `${next} ${daysOf(next).includes(day) ? day : daysOf(next)[0]}`);
</script>

<div class="row wrap">
  <select {...control} bind:value={() => which, setWhich}>
    <option value="">No</option>
    {#each WEEKS as week (week)}<option value={week}>On the {week}</option>{/each}
    <option value="day">On day</option>
  </select>
  {#if which}
    <select aria-label="Day of the month" bind:value={() => day, (next) => onchange(`${which} ${next}`)}>
      {#each daysOf(which) as one (one)}<option value={one}>
          {one === 'day' ? one : word(one.toUpperCase())}
        </option>{/each}
    </select>
    <span>of each month</span>
  {/if}
</div>
{#if +day > 28}<small>In a shorter month, the last day counts.</small>{/if}

<style>
  select {
    width: auto;
  }
</style>
