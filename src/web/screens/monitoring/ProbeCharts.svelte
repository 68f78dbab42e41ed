<!-- A probe's latency and availability by region. -->
<script lang="ts">
  import type { GetProbeResponse } from '$proto/probe_pb';
  import { clock } from '../../api/time';
  import LineChart from '../../charts/LineChart.svelte';
  import { param } from '../../shell/router.svelte';
  import { history, RANGES } from './history';

  const { response }: { response: GetProbeResponse } = $props();
  const chosen = param('range');
  const range = $derived(RANGES.find(({ id }) => id === chosen.value) ?? RANGES[0]);
  const { hourly, labels, details, latency, availability, total } = $derived(history(response, range, clock()));
  const milliseconds = (ms: number) => `${Number(ms.toPrecision(3))} ms`;
</script>

<section class="card">
  <header>
    <div class="grow">
      <h2>History</h2>
      {#if total !== undefined}<small>{total}% of checks passed</small>{/if}
    </div>
    <div class="segments" role="radiogroup" aria-label="Period">
      {#each RANGES as { id, label } (id)}
        <label>
          <input type="radio" name="range" checked={id === range.id} onchange={() => (chosen.value = id)} />{label}
        </label>
      {/each}
    </div>
  </header>
  <div class="body stack">
    <LineChart
      title="Latency ({hourly ? 'hourly mean' : 'daily median'})"
      {labels}
      {details}
      series={latency}
      format={milliseconds}
      empty="No successful checks in this period."
    />
    <LineChart
      title="Availability"
      {labels}
      {details}
      series={availability}
      format={(value) => `${value}%`}
      min={99}
      max={100}
      empty="No checks in this period."
    />
  </div>
</section>

<style>
  header {
    flex-wrap: wrap;
  }
  .grow {
    min-width: 11rem;
  }
  .stack {
    gap: 1.5rem;
  }
  @media (max-width: 47.99rem) {
    .segments {
      width: 100%;
    }
  }
</style>
