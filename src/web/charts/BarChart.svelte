<!-- One bar per label, with the series stacked from the bottom. Values must not be negative. -->
<script lang="ts">
  import { color, type ChartProps } from './chart';
  import Frame from './Frame.svelte';

  const chart: ChartProps = $props();

  const WIDEST = 48;
  // The height of the first `count` series in column i.
  const stacked = (i: number, count: number) =>
    chart.series.slice(0, count).reduce((sum, { values }) => sum + (values[i] || 0), 0);
</script>

<Frame {...chart} low={0} high={Math.max(0, ...chart.labels.map((_, i) => stacked(i, chart.series.length)))}>
  {#snippet marks({ x, y, band })}
    {const width = $derived(Math.min(band * 0.7, WIDEST))}
    {#each chart.series as { values }, s (s)}
      {#each values as value, i (i)}
        {#if value}<rect
            x={x(i) - width / 2}
            y={y(stacked(i, s + 1))}
            {width}
            height={y(0) - y(value)}
            style:fill={color(s)}
          />{/if}
      {/each}
    {/each}
  {/snippet}
</Frame>

<style>
  rect {
    stroke: var(--paper);
    stroke-width: 0.5;
  }
</style>
