<!-- The requests, incident duties and tests that wait for the viewer, a card for each. -->
<script lang="ts">
  import { AlertKind, type Alert } from '$proto/alert_pb';
  import { answersTo, isRequest, shownId } from '../../api/alert';
  import { numberOf, roomOf } from '../../api/incident';
  import { reloadAlerts, summaryOf } from '../../api/triggered';
  import Problem from '../../parts/Problem.svelte';
  import { Sending } from '../../parts/sending.svelte';
  import { go as open } from '../../shell/router.svelte';
  import { alerts } from '../alerts/alerts';
  import Severity from '../alerts/Severity.svelte';

  interface Props {
    list: Alert[];
    primary: boolean; // the first card has the screen's blue button
    acknowledge: (alerts: Alert[]) => Promise<unknown>;
  }
  const { list, primary, acknowledge }: Props = $props();
  const CARDS = 6;
  const DUTIES: Partial<Record<AlertKind, string>> = {
    [AlertKind.COMMANDER_ASSIGNED]: 'Open incident',
    [AlertKind.SITREP_DUE]: 'Post sitrep',
    [AlertKind.UPDATE_OVERDUE]: 'Post status update',
    [AlertKind.OUTAGE_RETURNED]: 'Open incident',
    [AlertKind.HOLD_ENDING]: 'Open incident',
  };
  // A handoff or takeover has the banner above every screen.
  const shown = $derived(list.filter(({ kind }) => kind !== AlertKind.HANDOFF && kind !== AlertKind.TAKEOVER));

  // A commander goes on to the request's page, which leads to the incident.
  async function accept(alert: Alert) {
    await acknowledge([alert]);
    if (alert.forCommander) open(`/alerts/${numberOf(alert.id)}?declare=1`);
  }

  const sending = new Sending();
  const decline = ({ id }: Alert) => sending.run(() => alerts.escalateAlert({ alertId: id }).then(reloadAlerts));
</script>

{#each shown.slice(0, CARDS) as alert, i (alert.id)}
  {const go = $derived(primary && !i)}
  {const [yes, no] = $derived(answersTo(alert))}
  <section class="card body" aria-label="{alert.kindLabel || 'Test'}: {shownId(alert) || summaryOf(alert)}">
    <div class="grow">
      <Severity {alert} />
      <p><b><bdi>{summaryOf(alert)}</bdi></b></p>
    </div>
    <div class="actions">
      {#if yes}
        <button class={{ go }} onclick={() => acknowledge([alert])}>{yes}</button>
        {#if no}<button aria-disabled={sending.busy} onclick={() => decline(alert)}>{no}</button>
        {:else}<a class="button plain" href={roomOf(alert.incidentId)} data-row>Open incident</a>{/if}
      {:else if DUTIES[alert.kind]}
        <a class={['button', { go }]} href={roomOf(alert.incidentId)} data-row>{DUTIES[alert.kind]}</a>
        <button class="plain" onclick={() => acknowledge([alert])}>Acknowledge</button>
      {:else}
        <button class={{ go }} onclick={() => accept(alert)}>
          {isRequest(alert) ? 'Accept' : 'Acknowledge'}
        </button>
        <a class="button plain" href="/alerts/{numberOf(alert.id)}" data-row>Details</a>
      {/if}
    </div>
  </section>
{/each}
<Problem text={sending.error} />
{#if shown.length > CARDS}<p><a class="link" href="/alerts">{shown.length - CARDS} more waiting for you</a></p>{/if}

<style>
  section {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s3);
  }
  .grow {
    flex-basis: 16rem;
  }
</style>
