<!-- The two or three numbers that say whether the product is healthy. -->
<script lang="ts">
  import { VitalLevel, type VitalReading } from '$proto/vital_pb';
  import Mark, { type Shape } from './Mark.svelte';

  let { readings }: { readings: VitalReading[] } = $props();
  const shapes: Shape[] = ['open', 'tick', 'half', 'triangle', 'open'], words = ['', 'Good', 'Warning', 'Bad', ''];
</script>

{#if readings.length}
  <ul class="vitals" aria-label="Health">
    {#each readings as { name, displayName, level, value, unit, why } (name)}
      <li>
        <b>{value ? `${value} ${unit}` : 'No number'}</b>
        <bdi>{displayName || name}</bdi>
        <small title={why} class={{ fire: level === VitalLevel.BAD, warns: level === VitalLevel.WARNING }}><Mark shape={shapes[level]} /> {#if words[level]}{words[level]}<span class="why">{why && `: ${why}`}</span>{:else}{why}{/if}</small>
      </li>
    {/each}
  </ul>
{/if}
