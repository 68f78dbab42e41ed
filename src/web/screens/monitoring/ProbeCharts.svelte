<!-- A probe's failures, latency and availability over a period. A point in a chart leads to the failures at that time. -->
<script lang="ts">
  import { ProbeService, type GetProbeResponse } from '$proto/probe_pb';
  import { client } from '../../api/client';
  import { query } from '../../api/live';
  import { clock, MINUTE, wire } from '../../api/time';
  import { changes } from '../../api/words';
  import LineChart from '../../charts/LineChart.svelte';
  import { chosenPeriod } from '../../charts/period';
  import PeriodPicker from '../../charts/PeriodPicker.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { param } from '../../shell/router.svelte';
  import Failures from './Failures.svelte';
  import { history, PRESETS } from './history';

  const { name, response }: { name: string; response: GetProbeResponse } = $props();
  const FAILURES_MAX = 500;
  const at = param('at');
  // A preset moves with the clock, so the period is computed again with each response.
  const { period, hourly, columns, labels, latency, availability, total } = $derived.by(() => {
    const period = chosenPeriod(PRESETS, '24h');
    return { period, ...history(response, period, clock()) };
  });
  const details = $derived(columns.map(({ label }) => label));
  const [from, until] = $derived([period.from, period.until]);

  const follow = (startsAt: number, endsAt: number) =>
    query(
      () =>
        client(ProbeService).listProbeFailures({
          name,
          startsAt: wire(startsAt),
          endsAt: wire(endsAt),
          pageSize: FAILURES_MAX,
        }),
      (event) => event.what.case === 'probe' || changes('probe')(event),
      MINUTE,
    );
  const failures = $derived(follow(from, until));

  function showFailures(index: number) {
    at.value = new Date(columns[index].from).toISOString();
    document.getElementById('failures')?.focus();
  }
  const action = { label: 'show failures and alerts', run: showFailures };
  const milliseconds = (ms: number) => `${Number(ms.toPrecision(3))} ms`;
</script>

<div class="stack">
  <PeriodPicker presets={PRESETS} {period} />
  <Problem text={$failures.error} />
  {#if $failures.data && response.probe}
    <Failures
      probe={response.probe}
      response={$failures.data}
      {period}
      column={columns.find((column) => column.from === Date.parse(at.value))}
      onclear={() => (at.value = '')}
    />
  {/if}
  <section class="card">
    <header>
      <h2>History</h2>
      {#if total !== undefined}<small class="end">{total}% of checks passed</small>{/if}
    </header>
    <div class="body stack">
      <LineChart
        title="Availability"
        {labels}
        {details}
        {action}
        series={availability}
        format={(value) => `${value}%`}
        min={99}
        max={100}
        empty="No checks in this period. Statistics are kept for 90 days."
      />
      <LineChart
        title="Latency ({hourly ? 'hourly mean' : 'daily median'})"
        {labels}
        {details}
        {action}
        series={latency}
        format={milliseconds}
        empty="No successful checks in this period."
      />
    </div>
  </section>
</div>

<style>
  .body {
    gap: 1.5rem;
  }
</style>
