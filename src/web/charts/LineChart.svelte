<!-- One line per series. The y axis covers all values, and at least `min` (default 0) to `max`. -->
<script lang="ts">
  import { color, isValue, valuesOf, type ChartProps, type Scale, type Series } from './chart';
  import Frame from './Frame.svelte';

  const { min = 0, max = min, ...chart }: ChartProps & { min?: number; max?: number } = $props();
  const all = $derived(valuesOf(chart.series));

  const DOTS_MAX = 35; // longer series show a dot only where no line would
  // Dashes keep a line visible where a later series has the same values.
  const DASHES = ['none', '16 3', '9 3', '5 3'];
  const path = (values: Series['values'], { x, y }: Scale) =>
    values
      .map((value, i) => (isValue(value) ? `${isValue(values[i - 1]) ? 'L' : 'M'}${x(i)},${y(value)}` : ''))
      .join('');
</script>

<Frame {...chart} low={Math.min(min, ...all)} high={Math.max(max, ...all)}>
  {#snippet marks(scale, active)}
    {#each chart.series as { values }, s (s)}
      <path
        d={path(values, scale)}
        fill="none"
        stroke-width="2"
        stroke-linejoin="round"
        stroke-dasharray={DASHES[s % DASHES.length]}
        style:stroke={color(s)}
      />
      {#each values as value, i (i)}
        {#if isValue(value) && (i === active || values.length <= DOTS_MAX || (!isValue(values[i - 1]) && !isValue(values[i + 1])))}
          <circle cx={scale.x(i)} cy={scale.y(value)} r={i === active ? 4.5 : 3} style:fill={color(s)} />
        {/if}
      {/each}
    {/each}
  {/snippet}
</Frame>
