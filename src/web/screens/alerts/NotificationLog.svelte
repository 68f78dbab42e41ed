<!-- Every escalation step, delivery attempt and response of an alert. -->
<script lang="ts">
  import { AlertKind, PagerAction, type Alert, type ProofLine } from '$proto/alert_pb';
  import { plainReason, shownId } from '../../api/alert';
  import { query } from '../../api/live';
  import { duration, localDate, moment, now, stamp, timeOfDay, zoneName } from '../../api/time';
  import Problem from '../../parts/Problem.svelte';
  import { alerts, concernsAlerts } from './alerts';

  // routing: set to the log's sentence about the route that has brought the alert here.
  let { alert, routing = $bindable() }: { alert: Alert; routing?: string } = $props();
  let pages = 1;
  const log = query(async () => {
    const read = (pageToken: string) => alerts.proveAlert({ alertId: alert.id, pageSize: 200, pageToken });
    const proof = await read('');
    for (let i = 1; i < pages && proof.nextPageToken; i++) {
      const { lines, nextPageToken } = await read(proof.nextPageToken);
      Object.assign(proof, { lines: [...proof.lines, ...lines], nextPageToken });
    }
    return proof;
  }, concernsAlerts);
  const lines = $derived(($log.data?.lines ?? []).filter(({ record }) => record?.action !== PagerAction.NOTED));
  $effect(() => {
    const line = lines.findLast(({ record }) => record?.action === PagerAction.ROUTED);
    routing = line?.description.replace(/^ALT-\d+ (was )?/, '') ?? '';
  });

  const outcomes: Partial<Record<PagerAction, [text: string, tone: string]>> = {
    [PagerAction.ATTEMPT]: ['Sending', 'dim'],
    [PagerAction.SENT]: ['Sent', 'dim'],
    [PagerAction.DELIVERED]: ['Delivered', 'ok'],
    [PagerAction.FAILED]: ['Failed', 'fire'],
    [PagerAction.GIVEN_UP]: ['Undeliverable', 'fire'],
    [PagerAction.NOBODY]: ['Not paged', 'fire'],
    [PagerAction.CANCELLED]: ['Cancelled', 'dim'],
    [PagerAction.SUPPRESSED]: ['Not paging', 'dim'],
    [PagerAction.HELD]: ['Rate limited', 'warn'],
    [PagerAction.LIMIT_EXCEEDED]: ['Limit exceeded', 'warn'],
    [PagerAction.NOT_NOTIFIED]: ['Not notified', 'fire'],
  };
  const delayOf = ({ at, record }: ProofLine) => (record?.meantAt ? moment(at) - moment(record.meantAt) : 0);

  function withoutNumber(text: string) {
    if (shownId(alert)) return text;
    const reminders = [AlertKind.SITREP_DUE, AlertKind.UPDATE_OVERDUE, AlertKind.HOLD_ENDING];
    const noun = alert.kind === AlertKind.HANDOFF ? 'offer' : reminders.includes(alert.kind) ? 'reminder' : 'request';
    return text
      .replace(` responders in ${alert.id}:`, ' responders:')
      .replace(new RegExp(`${alert.id}\\b`), (_, at: number) => `${at ? 'the' : 'The'} ${noun}`);
  }

  function showMore() {
    pages++;
    log.reload();
  }
</script>

<section class="stack tight">
  <div class="row">
    <h2>Notification log</h2>
    <small class="end">{zoneName()}</small>
  </div>
  {#if alert.noQuorum}<div class="notice warn">
      <p>There is no quorum. Events from region {alert.noQuorum} appear here when it returns.</p>
    </div>
  {:else if $log.data?.overdueAt}<Problem
      text="A step or notification was due at {stamp(moment($log.data.overdueAt))} and has not happened."
    />
  {:else}<Problem text={$log.error} />{/if}
  <ol class="log">
    {#each lines as line, i (line.seq)}
      {const at = $derived(moment(line.at))}
      {const outcome = $derived(outcomes[line.record!.action])}
      {#if localDate(at) !== localDate(i ? moment(lines[i - 1].at) : $now)}<li><b>{localDate(at)}</b></li>{/if}
      <li>
        <time>{timeOfDay(at, true)}</time>
        <span>
          <bdi>{withoutNumber(plainReason(line.description))}</bdi>{#if delayOf(line) >= 1000}<small
              class={{ fire: line.fault }}
            >
              {duration(delayOf(line))} late
            </small>{/if}
        </span>
        {#if outcome}<span class={['status', outcome[1]]}>{outcome[0]}</span>{/if}
      </li>
    {/each}
  </ol>
  {#if $log.data?.nextPageToken}<div><button class="compact" onclick={showMore}>Show later entries</button></div>{/if}
</section>
