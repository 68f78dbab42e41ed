<!-- An alert for which others wait: who works on it, Undo, and Keep waiting once it has ended. -->
<script lang="ts">
  import { AlertState, type Outage } from '$proto/alert_pb';
  import { overview } from '../../api/cluster';
  import { numberOf } from '../../api/incident';
  import { link } from '../../api/link';
  import { moment, now, wallClock } from '../../api/time';
  import { count, isolate } from '../../api/words';
  import Name from '../../parts/Name.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { Sending } from '../../parts/sending.svelte';
  import { resourceName } from '../../shell/names.svelte';
  import { me, nameOf } from '../../shell/who.svelte';
  import { alerts, summaryOf } from '../alerts/alerts';
  import { alertsIn, timeAhead } from './words';

  interface Props {
    outage: Outage;
    isShown?: boolean; // this is the cause's own screen
    undoable: boolean;
    onchange: () => void;
  }
  const { outage, isShown = false, undoable, onchange }: Props = $props();
  const cause = $derived(outage.cause!);
  const services = $derived(outage.services.filter(({ waiting }) => waiting));
  const waiting = $derived(services.reduce((sum, service) => sum + service.waiting, 0));

  const progress = $derived.by(() => {
    const ended = wallClock(moment(cause.resolvedAt)),
      worker = outage.workedOnBy === me.name ? 'You are' : `${isolate(nameOf(outage.workedOnBy))} is`;
    if (cause.expired) return `It expired at ${ended}, and may not have recovered.`;
    if (cause.resolvedAt)
      return cause.unknownBecause ? `It ended at ${ended}, but its source is silent.` : `It was resolved at ${ended}.`;
    if (outage.maintenance) {
      const planned = `It is in the maintenance ${isolate(resourceName('maintenance', outage.maintenance))}.`;
      return `${planned} ${outage.workedOnBy ? `${worker} working on it.` : 'Nobody has answered for that work.'}`;
    }
    if (cause.state === AlertState.SILENCED) return 'It is not paging.';
    const answered = cause.state !== AlertState.TRIGGERED && outage.workedOnBy;
    return answered ? `${worker} working on it.` : 'Nobody has acknowledged it.';
  });
  const outlook = $derived.by(() => {
    if (!waiting) return 'No alert waits for it.';
    if (!outage.waitsUntil) return `${alertsIn(waiting, services.length)} ${waiting === 1 ? 'waits' : 'wait'} for it.`;
    const when = timeAhead(moment(outage.waitsUntil), $now);
    return `${count(waiting, 'alert is', 'alerts are')} still open, and will page ${when}.`;
  });
  const commands = $derived(
    $overview.data?.open.some(({ incident }) => incident!.id === cause.incidentId && incident!.commander === me.name),
  );

  const sending = new Sending();
  const keepWaiting = (): Promise<boolean> => sending.run(() => alerts.holdAlerts({ behind: cause.id }).then(onchange));
  const undo = (): Promise<boolean> =>
    sending.run(() => alerts.releaseAlerts({ behind: cause.id, undo: true }).then(onchange));
</script>

<div class="outage-row" role="group" aria-label="Cause {cause.id}">
  <p>
    {#if isShown}<b>This alert is a cause.</b>
    {:else}
      <b>Cause: <Name kind="service" id={cause.service} />,</b>
      <a href="/alerts/{numberOf(cause.id)}"><bdi>{summaryOf(cause)}</bdi> ({cause.id})</a>.
    {/if}
    {progress}
    <span class={{ warn: outage.waitsUntil }} aria-live="polite">{outlook}</span>
  </p>
  {#if me.responds && outage.waitsUntil && commands}
    <button class="compact" aria-disabled={sending.busy} disabled={$link.state === 'no quorum'} onclick={keepWaiting}>
      Keep waiting for 30 minutes
    </button>
  {:else if me.responds && undoable && outage.named && !cause.resolvedAt}
    <button class="compact" aria-disabled={sending.busy} onclick={undo}>Undo: page them again</button>
  {/if}
</div>
<Problem text={sending.error} />
