<!-- Holds a place that the commander types or picks. A dry run shows what would wait. -->
<script lang="ts">
  import { Code, ConnectError } from '@connectrpc/connect';
  import type { HoldPlaceResponse, Incident } from '$proto/incident_pb';
  import { explain } from '../../api/client';
  import { incidents } from '../../api/cluster';
  import { ifRefused } from '../../api/errors';
  import { query } from '../../api/live';
  import { count, isolate } from '../../api/words';
  import Dialog from '../../parts/Dialog.svelte';
  import { alerts } from '../alerts/alerts';
  import { asCommander } from '../room/command';
  import { alertsIn, ofTeams, serviceList, serviceName } from './words';

  const { incident, onclose }: { incident: Incident; onclose: () => void } = $props();
  const PAUSE_MS = 300,
    ALERTS_READ = 200,
    PLACES_SHOWN = 8,
    SKIPPED_SHOWN = 3;
  const hold = (matchers: string[], dryRun: boolean): Promise<HoldPlaceResponse> =>
    incidents.holdPlace({ ...asCommander(incident), matchers, dryRun });

  // The places of the newest open alerts, the most frequent first. A dry run tells which of their labels can be held.
  async function readPlaces(): Promise<string[]> {
    const { alerts: open } = await alerts.listAlerts({ open: true, pageSize: ALERTS_READ });
    const labels = open.flatMap(({ signal, placeLabels }) =>
      signal!.labels.filter(({ name, moreValues, cut }) => placeLabels.includes(name) && !moreValues.length && !cut),
    );
    const counts: Record<string, number> = {},
      holdable: Record<string, boolean> = Object.create(null);
    for (const { name, value } of labels) {
      const matcher = `${name}=${/^[\w.:/-]+$/.test(value) ? value : JSON.stringify(value)}`;
      holdable[name] ??= await hold([`${name}=any`], true).then(Boolean, ifRefused(false));
      if (holdable[name]) counts[matcher] = (counts[matcher] ?? 0) + 1;
    }
    return Object.keys(counts).sort((a, b) => counts[b] - counts[a]);
  }
  const seen = query(readPlaces, () => false);
  const places = $derived($seen.data ?? []); // typing works without them

  let text = $state('');
  // Spaces and commas separate matchers, except in quotes and around an operator. "eu-west-1" is enough for a known place.
  const matchers = $derived(
    (text.match(/(?:"(?:\\.|[^"\\])*"|\s*(?:=~|!~|!=|=)\s*|[^\s,])+/g) ?? []).map(
      (word) => places.find((place) => place.slice(place.indexOf('=') + 1) === word) ?? word,
    ),
  );
  const key = $derived(matchers.join('\n'));

  let tried = $state.raw<{ key: string; response?: HoldPlaceResponse; error?: string }>();
  async function preview(): Promise<void> {
    const asked = key,
      outcome = await hold(matchers, true).then(
        (response) => ({ response }),
        (failure: unknown) => ({ error: explain(failure) }),
      );
    if (asked === key) tried = { key, ...outcome };
  }
  $effect(() => {
    const timer = key ? setTimeout(preview, PAUSE_MS) : undefined;
    return () => clearTimeout(timer);
  });
  const shown = $derived(tried?.key === key ? tried : undefined);
  const would = $derived(shown?.response);
  const warns = $derived(would?.mayHoldEverything || would?.unknownPlace);

  // A warning must have been on the screen. An error without text keeps the dialog open.
  async function submit(): Promise<void> {
    if (!would) {
      await preview();
      if (warns || !would) throw new ConnectError('', Code.Aborted);
    }
    await hold(matchers, false);
  }
</script>

<Dialog
  title="Hold a place"
  verb={warns ? 'Hold anyway' : would?.alerts ? `Hold ${count(would.alerts, 'alert')}` : 'Hold'}
  noDraft
  {submit}
  {onclose}
>
  <p>Its urgent alerts, present and future, wait while you work on {incident.id}. Other places still page.</p>
  <label>
    Place
    <input
      bind:value={text}
      placeholder="region=eu-west-1"
      required
      autocomplete="off"
      autocapitalize="off"
      spellcheck="false"
    />
  </label>
  {#if places.length}
    <div class="actions" role="group" aria-label="Places of open alerts">
      {#each places.slice(0, PLACES_SHOWN) as place (place)}
        <button type="button" class="compact" data-technical onclick={() => (text = place)}><bdi>{place}</bdi></button>
      {/each}
    </div>
  {/if}
  <div class="stack tight" role="status">
    {#if shown?.error}<p class="warn">{shown.error}</p>{/if}
    {#if would}
      {const place = $derived(isolate(would.hold!.place))}
      {#if would.unknownPlace}
        <div class="notice warn"><p><b>Check the spelling.</b> No recent alert has come from {place}.</p></div>
      {/if}
      {#if would.mayHoldEverything}
        <div class="notice warn">
          <p><b>This may hold every alert.</b> No alert or monitor has another value for this label.</p>
        </div>
      {/if}
      <p>
        {#if would.alerts}
          <b>{alertsIn(would.alerts, would.services.length)}{ofTeams(would.teams)} would wait:</b>
          {serviceList(would.services)}.
        {:else}No open alert would wait.{/if}
      </p>
      {#each would.skipped.slice(0, SKIPPED_SHOWN) as { alertId, service, reason } (alertId)}
        <small>Keeps paging: {alertId} ({serviceName(service)}) <bdi>{reason}</bdi>.</small>
      {/each}
      {#if would.skipped.length > SKIPPED_SHOWN}<small>More alerts keep paging.</small>{/if}
    {/if}
  </div>
</Dialog>

<style>
  button {
    max-width: 100%;
    white-space: normal;
  }
  /* The sheet of a phone grows upwards, and the preview must not move the places under a thumb. */
  [role='status'] {
    min-height: 4.5rem;
  }
</style>
