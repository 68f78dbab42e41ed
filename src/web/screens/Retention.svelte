<!-- When resolved alerts are deleted, and when their events are archived. -->
<script lang="ts">
  import { PagerAction } from '$proto/alert_pb';
  import { ReportService } from '$proto/report_pb';
  import { client } from '../api/client';
  import { query } from '../api/live';
  import PageHead from '../parts/PageHead.svelte';
  import Problem from '../parts/Problem.svelte';
  import Period from './retention/Period.svelte';

  const reports = client(ReportService);
  // The archive grows without an event, so its size is polled.
  const settings = query(
    () => reports.getRetention({}),
    ({ what }) => what.case === 'pager' && what.value.action === PagerAction.RETENTION,
    10_000,
  );
  const archive = $derived($settings.data?.archive);

  function size(bytes: bigint) {
    const [unit, scale] = bytes < 1e6 ? ['kB', 1e3] : bytes < 1e9 ? ['MB', 1e6] : ['GB', 1e9];
    return `${(Number(bytes) / scale).toFixed(1)} ${unit}`;
  }
</script>

<main class="page">
  <PageHead
    title="Data retention"
    text="Limit the disk space that old alerts use. Open alerts, incidents and the audit log are always kept."
  />
  <Problem text={$settings.error} />
  {#if $settings.data}
    <Period
      title="Archive alert events"
      days={archive?.days ?? 0}
      suggested={90}
      save={(days) => reports.setEventArchive({ days })}
      effect="Archived events are compressed and permanently leave search. Reports, notification logs and exports still include them."
    >
      {#if archive?.events}
        <p>
          The archive holds <b>{archive.events.toLocaleString()} events</b>, compressed from {size(
            archive.originalBytes,
          )} to {size(archive.bytes)}.
        </p>
      {/if}
    </Period>
    <Period
      title="Delete resolved alerts"
      danger
      days={$settings.data.days}
      suggested={365}
      save={(days) => reports.setRetention({ days })}
      effect="Alerts are permanently deleted with their details, labels and notification logs. Their events stay in the event log."
    />
  {/if}
</main>
