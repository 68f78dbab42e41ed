<!-- A place that an incident holds, or has held. -->
<script lang="ts">
  import { PlaceHoldState, type PlaceHold } from '$proto/alert_pb';
  import type { Incident } from '$proto/incident_pb';
  import { incidents } from '../../api/cluster';
  import { moment, now, wallClock } from '../../api/time';
  import { count, isolate } from '../../api/words';
  import Problem from '../../parts/Problem.svelte';
  import { me, nameOf } from '../../shell/who.svelte';
  import { alertsIn, timeAhead } from './words';

  const { hold, incident, onchange }: { hold: PlaceHold; incident: Incident; onchange: () => void } = $props();
  let releasing = $state(false);

  const place = $derived(isolate(hold.place));
  const title = $derived.by(() => {
    const ended = `The hold of ${place} ended ${wallClock(moment(hold.endedAt))}`;
    const titles: Partial<Record<PlaceHoldState, string>> = {
      [PlaceHoldState.ACTIVE]: `${place} is held.`,
      [PlaceHoldState.UNATTENDED]: `The hold of ${place} is unattended, so its alerts page.`,
      [PlaceHoldState.RELEASED]: `${isolate(nameOf(hold.releasedBy))} released ${place} at ${wallClock(moment(hold.endedAt))}.`,
      [PlaceHoldState.RESOLVED]: `${ended}, with the incident.`,
      [PlaceHoldState.EXPIRED]: `${ended}, after a day.`,
      [PlaceHoldState.REVOKED]: `${ended}, because its credential was revoked.`,
    };
    return titles[hold.state];
  });
  const outlook = $derived.by(() => {
    const { waiting, pagesAt, endedAt, state } = hold,
      mine = incident.commander === me.name;
    if (state === PlaceHoldState.UNATTENDED) return `${mine ? 'Your' : 'The commander’s'} next action resumes it.`;
    if (!waiting) return endedAt ? '' : 'No alert waits.';
    const [wait, pages] = waiting.alerts === 1 ? ['waits', 'It pages'] : ['wait', 'They page'];
    const unless = endedAt ? 'if still open' : `unless ${mine ? 'you act' : 'the commander acts'} again`;
    const when = pagesAt ? ` ${pages} ${timeAhead(moment(pagesAt), $now)} ${unless}.` : '';
    return `${alertsIn(waiting.alerts, waiting.services)} ${wait}.${when}`;
  });
  const release = (): Promise<void> =>
    incidents.releasePlace({ incidentId: incident.id, matchers: hold.matchers }).then(onchange);
</script>

<div class="outage-row" role="group" aria-label="Hold of {hold.place}">
  <p>
    <b class={{ fire: hold.state === PlaceHoldState.UNATTENDED, dim: hold.endedAt }}>{title}</b>
    {outlook}
    {#if hold.recovering && !hold.endedAt}<b>Most of its services have recovered, so new alerts page.</b>{/if}
    {#if !hold.endedAt}
      <small><bdi data-technical>{hold.matchers.join(', ')}</bdi> · since {wallClock(moment(hold.heldAt))}</small>
    {/if}
  </p>
  {#if me.responds && !hold.endedAt}
    <button class="compact" aria-label="Release {hold.place}" onclick={() => (releasing = true)}>Release</button>
  {/if}
</div>
{#if releasing}
  {#await import('../../parts/Dialog.svelte') then { default: Dialog }}
    <Dialog
      title="Release {place}?"
      verb={hold.waiting ? `Release and page for ${count(hold.waiting.alerts, 'alert')}` : 'Release'}
      danger
      submit={release}
      onclose={() => (releasing = false)}
    >
      <p>
        {#if hold.waiting}{alertsIn(hold.waiting.alerts, hold.waiting.services)} will page now.{/if}
        Later alerts from there page as usual. The commander can hold the place again.
      </p>
    </Dialog>
  {:catch}
    <Problem text="The form could not be loaded. Check your connection and reload." />
  {/await}
{/if}
