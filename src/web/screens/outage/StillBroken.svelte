<!-- Before an incident is resolved: what has not recovered, and which waiting alerts will page. -->
<script lang="ts">
  import { moment, now } from '../../api/time';
  import { query } from '../../api/live';
  import { count, isolate } from '../../api/words';
  import { alerts, concernsAlerts } from '../alerts/alerts';
  import { serviceList, timeAhead } from './words';

  // resolving: the alerts that are resolved with the incident.
  const { incidentId, resolving }: { incidentId: string; resolving: string[] } = $props();
  const answer = query(() => alerts.getOutage({ incidentId }), concernsAlerts);
  const { broken, unknown } = $derived($answer.data?.summary ?? { broken: undefined, unknown: undefined });
  const stillOpen = (waiting: number): string => `${count(waiting, 'waiting alert pages', 'waiting alerts page')}`;

  const consequences = $derived.by(() => {
    const { placeHolds = [], outages = [] } = $answer.data ?? {};
    const ofPlaces = placeHolds
      .filter(({ endedAt }) => !endedAt)
      .map(({ place, waiting }) => {
        const ends = `Resolving ends the hold of ${isolate(place)}`;
        return waiting ? `${ends}: ${stillOpen(waiting.alerts)} in ten minutes, if still open.` : `${ends}.`;
      });
    const ofCauses = outages.flatMap(({ cause, placeHold, waitsUntil }) => {
      const { id, symptoms } = cause!;
      if (placeHold || !symptoms) return [];
      if (waitsUntil) return `After ${id}, ${stillOpen(symptoms.alerts)} ${timeAhead(moment(waitsUntil), $now)}.`;
      return resolving.includes(id)
        ? `Once ${id} is resolved, ${stillOpen(symptoms.alerts)} within ten minutes, if still open.`
        : [];
    });
    return [...ofPlaces, ...ofCauses];
  });
</script>

{#if broken?.description || unknown?.description || consequences.length}
  <div class="notice warn">
    <div class="stack tight">
      {#if broken?.description}
        <p><b>Still broken:</b> {broken.description}. {serviceList(broken.services.map(({ service }) => service))}.</p>
      {/if}
      {#if unknown?.description}<p><b>Unknown:</b> <bdi>{unknown.description}</bdi>.</p>{/if}
      {#each consequences as text, i (i)}<p><b>{text}</b></p>{/each}
    </div>
  </div>
{:else if $answer.error}<small>What is still broken could not be loaded.</small>{/if}
