<!-- Asks which of the services that began alerting together is the cause, and reports what the answer has done. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { SvelteSet } from 'svelte/reactivity';
  import { AlertState, type Alert, type AlertingService, type HoldAlertsResponse, type Outage } from '$proto/alert_pb';
  import type { Incident } from '$proto/incident_pb';
  import { overview } from '../../api/cluster';
  import { numberOf } from '../../api/incident';
  import { link } from '../../api/link';
  import { MINUTE, moment, wallClock } from '../../api/time';
  import { count } from '../../api/words';
  import Icon from '../../parts/Icon.svelte';
  import Name from '../../parts/Name.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { Sending } from '../../parts/sending.svelte';
  import { me } from '../../shell/who.svelte';
  import { alerts, summaryOf, waitsForMe } from '../alerts/alerts';
  import { alertsIn, serviceList, serviceName } from './words';

  interface Props {
    rows: AlertingService[];
    outages: Outage[];
    incident?: Incident;
    shown: Alert[]; // the incident's alerts, or the screen's alert
    onchange: () => void;
    children: Snippet; // stands between the report and the question
  }
  const { rows, outages, incident, shown, onchange, children }: Props = $props();
  const unticked = new SvelteSet<string>(), // services
    sending = new Sending();
  let result = $state.raw<HoldAlertsResponse>();

  const candidates = $derived(rows.map(({ alert }) => alert!));
  const began = $derived.by(() => {
    const times = candidates.map(({ triggeredAt }) => moment(triggeredAt));
    const minutes = Math.max(1, Math.ceil((Math.max(...times) - Math.min(...times)) / MINUTE));
    const total = rows.reduce((sum, row) => sum + row.alerts, 0);
    return `${alertsIn(total, rows.length)} began within ${count(minutes, 'minute')}.`;
  });
  // The question folds once some cause holds alerts.
  const hasCause = $derived(outages.some(({ cause }) => cause?.symptoms));
  const isMine = ({ state, acknowledgedBy }: Alert): boolean =>
    state === AlertState.ACKNOWLEDGED && acknowledgedBy === me.name;
  // Naming a cause needs an acknowledgement. Somebody who is being paged for this screen's alert gives it with the same tap.
  const unanswered = $derived(
    incident ? undefined : shown.find((alert) => alert.state === AlertState.TRIGGERED && waitsForMe(alert)),
  );
  const isInvolved = $derived(
    !!unanswered ||
      [...shown, ...candidates].some(isMine) ||
      incident?.commander === me.name ||
      !!$overview.data?.open.some(
        (open) =>
          open.incident!.commander === me.name && candidates.some(({ incidentId }) => incidentId === open.incident!.id),
      ),
  );

  async function name(cause: Alert): Promise<void> {
    const included = ({ service }: Alert): boolean => service === cause.service || !unticked.has(service);
    const own = [unanswered ?? [], shown.filter(isMine)].flat().filter(included).slice(0, 1);
    // The cause is always listed, because an empty list means all alerts.
    const listed = [cause, ...candidates.filter(included), ...own];
    const alertIds = listed.map(({ id }) => id).filter((id, i, all) => all.indexOf(id) === i);
    const isLoose = !$overview.data?.open.some((open) => open.incident!.id === cause.incidentId);
    const attach = async () =>
      incident && isLoose && alerts.attachAlert({ alertId: cause.id, incidentId: incident.id });
    const commands = incident?.commander === me.name;

    result = undefined;
    if (unanswered) await alerts.acknowledgeAlert({ alertId: unanswered.id });
    // Attaching the cause lets the commander name it. Anybody else may be refused, and then nothing must have changed.
    if (commands) await attach();
    result = await alerts.holdAlerts({ behind: cause.id, alertIds });
    if (!commands) await attach();
  }
  const choose = (cause: Alert) => sending.run(() => name(cause).finally(onchange));
  const acknowledge = (alertId: string) => sending.run(() => alerts.acknowledgeAlert({ alertId }).then(onchange));

  const skipped = $derived(result?.skipped.filter(({ service }) => service !== result?.cause!.service) ?? []);
  const isUnattended = $derived(
    !!result?.unattended && !outages.some(({ cause }) => cause?.id === result?.cause!.id && cause?.symptoms),
  );
  const reveal = (element: HTMLElement): void => element.scrollIntoView({ block: 'center' });
</script>

{#if result}
  {const { id, service } = $derived(result.cause!)}
  <div class={['outcome', { card: incident }]} {@attach reveal}>
    <div class={['notice', isUnattended || skipped.length || !result.services.length ? 'warn' : 'ok']}>
      <div class="grow" role="status">
        <p>
          {#if !result.services.length}<b>No alert is waiting for {serviceName(service)} because of this.</b>
          {:else if isUnattended}
            <b>The alerts of {serviceList(result.services)} keep paging</b> until somebody acknowledges
            <a class="link" href="/alerts/{numberOf(id)}">{id}</a>, because nobody is working on it.
          {:else}
            <b>You named {serviceName(service)} ({id}) as the cause</b> of the alerts of {serviceList(result.services)}.
          {/if}
        </p>
        {#if isUnattended && result.services.length}
          <button class="compact take" onclick={() => acknowledge(id)}>Acknowledge {id}</button>
        {/if}
        {#if skipped.length}
          <ul>
            {#each skipped as one (one.alertId)}
              <li>
                Skipped: <a class="link" href="/alerts/{numberOf(one.alertId)}">{one.alertId}</a>
                ({serviceName(one.service)}) <bdi>{one.reason}</bdi>.
              </li>
            {/each}
          </ul>
        {/if}
      </div>
      <button class="square plain" aria-label="Dismiss" onclick={() => (result = undefined)}><Icon name="x" /></button>
    </div>
  </div>
{/if}
{#if sending.error}<div {@attach reveal}><Problem text={sending.error} /></div>{/if}
{@render children()}
{#if rows.length && me.responds}
  <details class={{ card: incident }} open={!hasCause}>
    <summary>
      <h2 class="grow">{hasCause ? 'Change the cause, or hold more' : `${began} Which is the cause?`}</h2>
      <Icon name="down" />
    </summary>
    <p>
      {hasCause ? `${began} Which is the cause?` : ''} The others will stop paging. Untick any that are unrelated.
      {#if $link.state === 'no quorum'}<b>This needs a quorum.</b>
      {:else if unanswered}Your choice also acknowledges {unanswered.id}.
      {:else if !isInvolved}<b>Acknowledge one of these alerts first{incident ? ', or ask the commander' : ''}.</b>{/if}
    </p>
    <ul class="rows" aria-label="Alerting services">
      {#each rows as row (row.alert!.id)}
        {const alert = $derived(row.alert!)}
        <li>
          <label>
            <input
              type="checkbox"
              aria-label="Include {serviceName(alert.service)}"
              bind:checked={
                () => !unticked.has(alert.service), (ticked) => void unticked[ticked ? 'delete' : 'add'](alert.service)
              }
            />
          </label>
          <div class="grow">
            <b><Name kind="service" id={alert.service} /></b>
            <a class="two" href="/alerts/{numberOf(alert.id)}"><bdi>{summaryOf(alert)}</bdi></a>
            <small>
              {wallClock(moment(alert.triggeredAt))} · {row.alerts > 1 ? count(row.alerts, 'alert') : alert.id}
              {alert.symptom && !alert.symptom.endedAt ? '· Waiting' : ''}
            </small>
          </div>
          <button
            class="compact"
            aria-label="This is the cause: {serviceName(alert.service)}"
            aria-disabled={sending.busy}
            disabled={$link.state === 'no quorum'}
            onclick={() => choose(alert)}
          >
            This is the cause
          </button>
        </li>
      {/each}
    </ul>
  </details>
{/if}

<style>
  details.card {
    padding: var(--s3) var(--pad);
  }
  .outcome.card {
    overflow: clip;
  }
  .outcome .notice {
    flex-wrap: nowrap;
    align-items: start;
  }
  .outcome button {
    flex: none;
    margin: 0;
  }
  .outcome .take {
    margin-block: var(--s2);
  }
  .outcome li {
    margin-top: var(--s1);
    color: var(--ink);
  }
  summary {
    display: flex;
    align-items: center;
    gap: var(--s3);
    min-height: var(--touch-2);
  }
  details > p {
    margin-block: var(--s2);
    font-size: var(--small);
  }
  .rows li {
    display: flex;
    align-items: center;
    gap: var(--s2);
    padding-block: var(--s2);
    border-top: 1px solid var(--line);
    overflow-wrap: anywhere;
  }
  .rows label {
    display: flex;
    flex: none;
    align-items: center;
    align-self: stretch;
    margin-left: calc(-1 * var(--s3));
    padding-inline: var(--s3) var(--s1);
  }
  .rows a {
    font-size: var(--small);
    line-height: 1.5rem;
  }
  .rows small {
    display: block;
  }
  .rows button {
    flex: none;
  }
</style>
