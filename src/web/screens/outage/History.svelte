<!-- The numbers of broken, recovered and unknown services over time. -->
<script lang="ts">
  import type { OutageSummary } from '$proto/alert_pb';
  import { MINUTE, moment, now, timeOfDay, wallClock } from '../../api/time';
  import LineChart from '../../charts/LineChart.svelte';

  const { summary }: { summary: OutageSummary } = $props();
  const STEPS = 60;
  const NAMES = { broken: 'Broken', recovered: 'Recovered', unknown: 'Unknown' } as const;

  const minuteOf = (ms: number): number => Math.floor(ms / MINUTE);
  const first = $derived(minuteOf(moment(summary.history[0].at)) - 1);
  const last = $derived(minuteOf(Math.max(moment(summary.endedAt) || $now, moment(summary.history.at(-1)!.at))));
  // The chart needs even steps. Each shows the numbers at the end of its minute, and the last one those of the groups.
  const minutes = $derived.by(() => {
    const step = Math.ceil((last - first) / STEPS),
      steps = Math.ceil((last - first) / step);
    return Array.from({ length: steps + 1 }, (_, i) => last - (steps - i) * step);
  });
  const points = $derived(
    minutes.map((minute) => summary.history.findLast(({ at }) => minuteOf(moment(at)) <= minute)),
  );
  const series = $derived(
    (Object.keys(NAMES) as (keyof typeof NAMES)[])
      .map((field) => ({ name: NAMES[field], values: points.map((point) => point?.[field] ?? 0) }))
      .filter(({ name, values }) => name !== NAMES.unknown || values.some(Boolean)),
  );
</script>

<div>
  <LineChart
    title="Services with alerts"
    labels={minutes.map((minute) => timeOfDay(minute * MINUTE))}
    details={minutes.map((minute) => wallClock(minute * MINUTE))}
    {series}
    integers
  />
</div>

<style>
  div {
    flex: 1 1 18rem;
    min-width: 0;
    padding-block: var(--s3);
  }
  div > :global(figure[class]) {
    --series-0: var(--fire);
    --series-1: var(--ok);
    --series-2: var(--edge);
  }
</style>
