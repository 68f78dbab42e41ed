<!-- The two or three numbers that say whether the product is healthy. -->
<script lang="ts">
  import { VitalLevel, type VitalReading } from '$proto/vital_pb';
  import Mark from './Mark.svelte';

  let { readings }: { readings: VitalReading[] } = $props();
</script>

{#if readings.length}
  <ul class="vitals" aria-label="Health">
    {#each readings as { name, displayName, level, value, unit, why } (name)}
      {const ill = $derived(level === VitalLevel.BAD || level === VitalLevel.WARNING)}
      <li>
        <b>{value ? `${value} ${unit}` : 'No number'}</b>
        <bdi>{displayName || name}</bdi>
        <small class={{ fire: ill }}><Mark shape={ill ? 'triangle' : level === VitalLevel.GOOD ? 'tick' : 'open'} /> {why || 'good'}</small>
      </li>
    {/each}
  </ul>
{/if}
