<!-- The outage panel of the incident screen, with the ways to stop pages: holding a place, and naming the cause. -->
<script lang="ts">
  import { HoldKind, type Alert, type GetOutageResponse } from '$proto/alert_pb';
  import type { Incident } from '$proto/incident_pb';
  import { incidents } from '../../api/cluster';
  import { isOpen } from '../../api/incident';
  import { link } from '../../api/link';
  import { isolate } from '../../api/words';
  import Problem from '../../parts/Problem.svelte';
  import { Sending } from '../../parts/sending.svelte';
  import type { Action } from '../../shell/actions.svelte';
  import { asCommander, HOLD_A_PLACE } from '../room/command';
  import NameCause from './NameCause.svelte';
  import { Naming } from './naming.svelte';
  import Panel from './Panel.svelte';
  import { alertsIn, ofTeams } from './words';

  interface Props {
    around: GetOutageResponse;
    incident: Incident;
    shown: Alert[];
    actions?: Action[];
    holding?: boolean;
    onchange: () => void;
  }
  let { around, incident, shown, actions = [], holding = $bindable(), onchange }: Props = $props();
  const sending = new Sending(),
    naming = new Naming(() => ({ around, incident, shown, onchange }));
  const alone = $derived($link.state === 'no quorum');
  const offered = $derived(actions.some(({ label }) => label === HOLD_A_PLACE) ? around.sharedPlace : undefined);
  const hold = (matcher: string): Promise<boolean> =>
    sending.run(() => incidents.holdPlace({ ...asCommander(incident), matchers: [matcher] }).then(onchange));
  // Only one proposal asks for attention.
  const quiet = $derived(
    !!around.sharedPlace ||
      around.placeHolds.some(({ endedAt }) => !endedAt) ||
      around.outages.some(({ services }) => services.some(({ waiting }) => waiting)),
  );
  const all: Action[] = $derived([
    ...(naming.possible && (quiet || naming.result)
      ? [{ label: 'Name the cause', run: () => (naming.asking = true), disabled: alone ? 'Needs a quorum' : undefined }]
      : []),
    ...actions,
  ]);
</script>

<Panel
  {incident}
  summary={around.summary}
  holds={around.placeHolds}
  outages={around.outages}
  reported={naming.result?.cause?.id}
  actions={all}
  {onchange}
>
  {#if offered}
    <div class="outage-row">
      <p>
        {alertsIn(offered.alerts, offered.services)}{ofTeams(offered.teams)} come from <bdi>{offered.place}</bdi>.
        <small>
          {alone
            ? 'Holding them needs a quorum.'
            : 'They and later ones can wait while you work. Other places still page.'}
        </small>
      </p>
      <button class="hold" aria-disabled={sending.busy} disabled={alone} onclick={() => hold(offered.matcher)}>
        {isolate(offered.place)} is down: hold its alerts
      </button>
    </div>
  {/if}
  <Problem text={sending.error} />
  <NameCause {naming} {quiet} />
  {#snippet note()}
    {#if isOpen(incident) && shown.some(({ ackHold }) => ackHold?.kind === HoldKind.INCIDENT)}
      <small>Acknowledgements do not expire while this incident has a commander.</small>
    {/if}
  {/snippet}
</Panel>
{#if holding}
  {#await import('./HoldPlace.svelte') then { default: HoldPlace }}
    <HoldPlace {incident} onclose={() => (holding = false)} />
  {:catch}
    <Problem text="The form could not be loaded. Check your connection and reload." />
  {/await}
{/if}

<style>
  .hold {
    border-color: var(--you);
    background: var(--you-wash);
    color: var(--you);
    font-weight: 600;
  }
</style>
