<!-- The one weekly time window that maintenance can have: a list of watchfire.v1.Hours. -->
<script lang="ts">
  import type { ComponentProps } from 'svelte';
  import Hours from '../../forms/inputs/Hours.svelte';

  const props: ComponentProps<typeof Hours> = $props();
  const SATURDAY_NIGHT = { starts: '22:00', ends: '23:00', weekdays: [6] };
</script>

<select {...props.control} bind:value={() => !!props.value?.length, (on) => props.onchange(on ? [SATURDAY_NIGHT] : [])}>
  <option value={false}>No</option>
  <option value={true}>On these days</option>
</select>
{#if props.value?.length}<div class="window"><Hours {...props} /></div>{/if}

<style>
  select {
    width: auto;
    justify-self: start;
  }
  .window :global(.add) {
    display: none;
  }
</style>
