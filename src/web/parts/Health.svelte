<!-- The two or three numbers that say whether the product is healthy, each with its last hour. -->
<script lang="ts">
  import type { VitalReading } from '$proto/vital_pb';
  import Icon from './Icon.svelte';

  const { readings }: { readings: VitalReading[] } = $props();
  const unknown = ['dim', 'circle', 'Unknown'] as const;
  const levels = [
    unknown,
    ['ok', 'check', 'Good'],
    ['warn', 'warning', 'Warning'],
    ['fire', 'triangle', 'Bad'],
    unknown,
  ] as const;
  const GAP_MINUTES = 10; // a longer time without a number interrupts the line

  function chart(minutes: string[]) {
    const points = minutes.flatMap((text, x) => (text ? [[x, +text]] : [])),
      values = points.map(([, value]) => value);
    const low = Math.min(...values),
      high = Math.max(...values);
    const range = Math.max(high - low, Math.abs(high) / 50) || 1; // small changes stay small
    const path = points.map(([x, value], i) => {
      const joined = i > 0 && x - points[i - 1][0] <= GAP_MINUTES;
      return `${joined ? 'L' : 'M'}${x},${14 - (24 * (value - (low + high) / 2)) / range}h0`;
    });
    return { path: path.join(''), last: `M${path.at(-1)!.slice(1)}`, label: `Last hour: ${low === high ? low : `between ${low} and ${high}`}` };
  }
</script>

{#if readings.length}
  <ul aria-label="Health">
    {#each readings as { name, displayName, level, value, unit, why, lastHour } (name)}
      {const [tone, icon, word] = $derived(levels[level] ?? unknown)}
      <li>
        <div>
          <small><bdi>{displayName || name}</bdi></small>
          <b>{value ? `${value}${unit === '%' ? '' : ' '}${unit}` : 'No data'}</b>
        </div>
        {#if lastHour.length}
          {const { path, last, label } = $derived(chart(lastHour))}
          <svg class={tone} viewBox="0 0 59 28" preserveAspectRatio="none" role="img">
            <title>{label}</title>
            <path class="axis" d="M0,28H59" />
            <path d={path} />
            <path class="last" d={last} />
          </svg>
        {/if}
        <div class="level">
          <span class={['status', tone]}><Icon name={icon} />{word}</span>
          <small>{why}</small>
        </div>
      </li>
    {/each}
  </ul>
{/if}

<style>
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 16rem), 1fr));
    gap: var(--s3) var(--s6);
  }
  li {
    display: grid;
    grid-template-columns: minmax(0, 1fr) 5rem 4.5rem;
    align-items: center;
    gap: 0 var(--s3);
  }
  b {
    font-size: var(--lead);
  }
  svg {
    width: 5rem;
    max-width: 100%;
    height: 1.75rem;
    overflow: visible;
  }
  path {
    fill: none;
    stroke: currentColor;
    stroke-width: 1.5;
    stroke-linecap: round;
    stroke-linejoin: round;
    vector-effect: non-scaling-stroke;
  }
  .last {
    stroke-width: 5;
  }
  .axis {
    stroke: var(--line);
    stroke-width: 1;
  }
  .level {
    grid-column: 3;
    text-align: right;
  }
  .level small {
    font-size: var(--tiny);
  }
  @media (max-width: 47.99rem) {
    ul {
      grid-template-columns: repeat(auto-fit, minmax(4.5rem, 1fr));
      gap: var(--s3);
    }
    li {
      display: block;
    }
    li small {
      font-size: var(--tiny);
    }
    .level {
      text-align: left;
    }
  }
</style>
