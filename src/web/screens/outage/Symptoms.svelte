<!-- A cause's symptoms by team, with the time at which each team would be paged. -->
<script lang="ts">
  import { AlertState, type Outage, type ServiceSymptoms } from '$proto/alert_pb';
  import { numberOf } from '../../api/incident';
  import { link } from '../../api/link';
  import { duration, moment, now, wallClock } from '../../api/time';
  import { count, isolate } from '../../api/words';
  import Icon from '../../parts/Icon.svelte';
  import Name from '../../parts/Name.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { Sending } from '../../parts/sending.svelte';
  import { teamTitle } from '../../shell/teams.svelte';
  import { me, nameOf } from '../../shell/who.svelte';
  import { alerts, summaryOf } from '../alerts/alerts';
  import { alertsIn, serviceList, serviceName } from './words';

  interface Props {
    outage: Outage;
    current?: string; // the alert whose screen this is
    card?: boolean;
    onchange: () => void;
  }
  const { outage, current, card = false, onchange }: Props = $props();
  const cause = $derived(outage.cause!);
  const sum = (services: ServiceSymptoms[], field: 'waiting' | 'released' | 'resolved'): number =>
    services.reduce((total, service) => total + service[field], 0);

  // The services without a team each get a row. The rows keep their order, so that no button moves under a thumb.
  const groups = $derived.by(() => {
    const all: { key: string; team: string; services: ServiceSymptoms[] }[] = [];
    for (const one of outage.services) {
      if (one.team && one.team === all.at(-1)?.team) all.at(-1)!.services.push(one);
      else all.push({ key: `${one.team}/${one.service}`, team: one.team, services: [one] });
    }
    return all;
  });
  const waiting = $derived(sum(outage.services, 'waiting'));
  const stillOpen = $derived(waiting + sum(outage.services, 'released'));
  const isOver = $derived(!stillOpen);
  const title = $derived.by(() => {
    const service = serviceName(cause.service);
    if (!waiting)
      return `${alertsIn(stillOpen + sum(outage.services, 'resolved'), outage.services.length)} waited for ${service}`;
    const services = outage.services.filter((one) => one.waiting).length;
    return `${alertsIn(waiting, services)} ${waiting === 1 ? 'is' : 'are'} waiting ${cause.resolvedAt ? 'to recover after' : 'for'} ${service}`;
  });
  const progress = $derived.by(() => {
    if (cause.resolvedAt) return `Resolved ${wallClock(moment(cause.resolvedAt))}`;
    if (cause.state === AlertState.SILENCED) return 'It is not paging';
    if (cause.state === AlertState.TRIGGERED || !outage.workedOnBy) return 'Nobody has acknowledged it';
    return `${outage.workedOnBy === me.name ? 'You are' : `${isolate(nameOf(outage.workedOnBy))} is`} working on it`;
  });

  function stateOf(services: ServiceSymptoms[]): string {
    const times = services.filter((one) => one.waiting && one.pagesAt).map((one) => moment(one.pagesAt));
    if (!times.length) return sum(services, 'waiting') ? 'Waiting' : '';
    const at = Math.min(...times);
    return at > $now ? `Would page ${wallClock(at)}, in ${duration(at - $now)}` : 'About to page';
  }

  const countsOf = ({ waiting, released, resolved }: ServiceSymptoms): string =>
    [waiting && `${waiting} waiting`, released && `${released} no longer waiting`, resolved && `${resolved} resolved`]
      .filter(Boolean)
      .join(', ');
  const linkTo = ({ service, waiting, released, alerts: examples }: ServiceSymptoms): string =>
    waiting + released > 1 || !examples.length ? `/alerts?service=${service}` : `/alerts/${numberOf(examples[0].id)}`;

  const sending = new Sending();
  let said = $state('');
  const page = ({ team, services }: (typeof groups)[number]) =>
    sending.run(async () => {
      const done = await alerts.releaseAlerts({
        behind: cause.id,
        team,
        services: team ? [] : services.map(({ service }) => service),
      });
      said = done.released
        ? `${count(done.released, 'alert')} of ${serviceList(done.services)} stopped waiting.`
        : 'These alerts had already stopped waiting.';
      onchange();
    });
</script>

<details class={{ card }} open={!isOver}>
  <summary>
    <h2 class="grow">{title}</h2>
    <Icon name="down" />
  </summary>
  {#if cause.id !== current}
    <p class="cause">
      Cause: <a class="link" href="/alerts/{numberOf(cause.id)}"><bdi>{summaryOf(cause)}</bdi> ({cause.id})</a>.
      {progress}.
    </p>
  {/if}
  <ul aria-label="Symptoms of {cause.id}">
    {#each groups as group (group.key)}
      {const name = $derived(group.team ? isolate(teamTitle(group.team)) : serviceName(group.services[0].service))}
      <li>
        <div class="grow">
          <b>{name}</b>
          <span class="when">{stateOf(group.services)}</span>
          {#each group.services as one (one.service)}
            <small>
              {#if group.team}
                <a class="link" href={linkTo(one)}><Name kind="service" id={one.service} /></a>: {countsOf(one)}
              {:else}<a class="link" href={linkTo(one)}>{countsOf(one)}</a>{/if}
            </small>
          {/each}
        </div>
        {#if me.responds && sum(group.services, 'waiting')}
          <button
            class="compact"
            aria-label="Page them: {name}"
            aria-disabled={sending.busy}
            disabled={$link.state === 'no quorum'}
            onclick={() => page(group)}
          >
            Page them
          </button>
        {/if}
      </li>
    {/each}
  </ul>
  <Problem text={sending.error} />
  <p class="dim" role="status">{said}</p>
  {#if waiting}
    <p class="dim">
      {cause.resolvedAt
        ? 'Alerts that have not recovered by then will page.'
        : 'They page at these times if nobody acts again. An acknowledgement of the cause, or any action by its incident commander, postpones them.'}
      {$link.state === 'no quorum' ? 'Paging them sooner needs a quorum.' : ''}
    </p>
  {/if}
</details>

<style>
  .card {
    padding: var(--s3) var(--pad);
  }
  summary {
    display: flex;
    align-items: center;
    gap: var(--s3);
    min-height: var(--touch-2);
  }
  p {
    margin-top: var(--s2);
    font-size: var(--small);
    overflow-wrap: anywhere;
  }
  p:empty {
    margin: 0;
  }
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 20rem), 1fr));
    column-gap: var(--s5);
    margin-top: var(--s2);
  }
  li {
    display: flex;
    align-items: start;
    gap: var(--s3);
    padding-block: var(--s2);
    border-top: 1px solid var(--line);
    overflow-wrap: anywhere;
  }
  li button {
    flex: none;
  }
  .when {
    display: block;
    font-size: var(--small);
  }
  small {
    display: block;
    line-height: 1.5rem;
  }
</style>
