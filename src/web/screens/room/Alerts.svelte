<!-- The alerts that are attached to an incident, with their notes. -->
<script lang="ts">
  import { AlertService, AlertSeverity, AlertState, HoldKind } from '$proto/alert_pb';
  import type { GetBriefResponse, Incident } from '$proto/incident_pb';
  import { client } from '../../api/client';
  import { isOpen, numberOf } from '../../api/incident';
  import { moment, wallClock } from '../../api/time';
  import { headlineOf } from '../../api/triggered';
  import { word } from '../../api/words';
  import Icon from '../../parts/Icon.svelte';
  import Markdown from '../../parts/Markdown.svelte';
  import Name from '../../parts/Name.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { Sending } from '../../parts/sending.svelte';
  import { me } from '../../shell/who.svelte';
  import { waitingText } from '../alerts/alerts';
  import Status from '../alerts/Status.svelte';
  import Deploys from '../deploys/OfIncident.svelte';
  import type { Ask } from './command';

  interface Props {
    brief: GetBriefResponse;
    incident: Incident;
    ask: Ask;
  }
  const { brief, incident, ask }: Props = $props();
  const api = client(AlertService),
    loading = new Sending();

  async function attach() {
    const { alerts } = await api.listAlerts({ open: true, pageSize: 500 });
    const choices = alerts
      .filter(({ service, incidentId }) => service && incidentId !== incident.id)
      .map((alert): [string, string] => [
        alert.id,
        `${alert.id} ${headlineOf(alert)}${alert.incidentId && ` (in ${alert.incidentId})`}`,
      ]);
    ask(() => ({
      title: 'Attach an alert',
      verb: 'Attach',
      fields: [
        { label: 'Alert', choices: [['', choices.length ? 'Choose an alert' : 'No other alert is open'], ...choices] },
      ],
      submit: (alertId) => api.attachAlert({ alertId, incidentId: incident.id }),
    }));
  }
</script>

<section class="card">
  <header>
    <h2>Attached alerts</h2>
    <span class="count">{brief.alerts.length}</span>
    {#if me.responds && isOpen(incident) && !incident.drill}
      <button class="compact end" onclick={() => loading.run(attach)}><Icon name="plus" />Attach alert</button>
    {/if}
  </header>
  <Problem text={loading.error} />
  <ul class="list top">
    {#each brief.alerts as alert (alert.id)}
      <li>
        <div class="grow">
          <a href="/alerts/{numberOf(alert.id)}" data-row><b><bdi>{headlineOf(alert)}</bdi></b></a>
          <small>
            {alert.id} · <Name kind="service" id={alert.service} /> · {word(AlertSeverity[alert.signal!.severity])} · Triggered
            {wallClock(moment(alert.triggeredAt))}
            {#if alert.state === AlertState.RESOLVED}· Resolved {wallClock(moment(alert.resolvedAt))}{/if}
            {#if waitingText(alert)}· <bdi>{waitingText(alert)}</bdi>{/if}
          </small>
          {#each brief.alertTimeline.filter(({ alertId, note }) => note && alertId === alert.id) as { seq, actorName, at, note } (seq)}
            <div class="written">
              <small><bdi>{actorName || 'An integration'}</bdi>, {wallClock(moment(at))}</small>
              <Markdown text={note} />
            </div>
          {/each}
        </div>
        <Status {alert} />
      </li>
    {:else}
      <li class="dim">No alert is attached.</li>
    {/each}
  </ul>
  {#if isOpen(incident) && brief.alerts.some(({ ackHold }) => ackHold?.kind === HoldKind.INCIDENT)}
    <footer>
      Acknowledgements do not expire while this incident has a commander.
      {#if brief.outages.some(({ cause }) => cause?.symptoms)}
        An alert that holds back others pages again if the commander is silent for 30 minutes.
      {/if}
    </footer>
  {/if}
</section>
{#if !incident.drill}<Deploys {brief} />{/if}

<style>
  .written {
    margin-top: var(--s2);
    padding-left: var(--s3);
    border-left: 2px solid var(--line-2);
    font-size: var(--small);
  }
</style>
