<!-- Creates a silence from an alert's labels, and shows what it would match. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { Alert } from '$proto/alert_pb';
  import { SilenceService } from '$proto/silence_pb';
  import { client, explain } from '../../api/client';
  import { clock, wire } from '../../api/time';
  import { count } from '../../api/words';
  import Dialog from '../../parts/Dialog.svelte';
  import Name from '../../parts/Name.svelte';
  import Problem from '../../parts/Problem.svelte';
  import SilencedMonitors from '../services/SilencedMonitors.svelte';
  import SkippedServices from '../services/SkippedServices.svelte';
  import { alerts, DURATIONS, headlineOf } from './alerts';

  const { alert, onclose }: { alert: Alert; onclose: () => void } = $props();
  const { id, service, signal, placeLabels } = untrack(() => alert);
  // As in a silence, a label takes precedence over the alert's own field of the same name.
  const values = new Map([
    ['summary', signal!.summary],
    ['source', signal!.source],
    ...signal!.labels.filter(({ cut }) => !cut).map(({ name, value }) => [name, value] as const),
  ]);
  // A silence for staging must spare production.
  const places = placeLabels.filter((name) => values.get(name));
  let names = $state([values.get('alertname') ? 'alertname' : 'summary', ...places]);
  const unticked = $derived(places.filter((name) => !names.includes(name)));
  const tick = (name: string, on: boolean) =>
    (names = [...values.keys()].filter((one) => (one === name ? on : names.includes(one))));
  let ms = $state(DURATIONS['1 hour']),
    comment = $state('');
  const matchers = $derived(names.map((name) => `${name}=${JSON.stringify(values.get(name))}`));

  const matching = $derived(alerts.matchAlerts({ service, matchers }));

  const suffix = clock().toString(36); // a retry must not create a second silence
  const submit = () =>
    client(SilenceService).createSilence({
      silence: {
        name: `like-${id.toLowerCase()}-${suffix}`,
        displayName: `Alerts like ${id}`,
        service,
        matchers,
        comment,
        endsAt: wire(clock() + ms),
      },
    });
</script>

<Dialog title="Silence alerts like this" verb="Create silence" {submit} {onclose}>
  <!-- It stays in view, because a long list of labels pushes everything after it off a phone's screen. -->
  <p class="matched" aria-live="polite">
    {#await matching}Counting the matching alerts…{:then { matched, incomplete }}
      <b>Matches {incomplete ? 'at least ' : ''}{count(matched, 'open alert')}</b>
    {:catch}The matching alerts could not be counted.{/await}
  </p>
  <fieldset data-technical>
    <legend>Alerts of <Name kind="service" id={service} /> with the same</legend>
    {#each [...values].filter(([, value]) => value) as [name, value] (name)}
      <label class="tick">
        <input type="checkbox" bind:checked={() => names.includes(name), (on) => tick(name, on)} /><span class="two">
          <bdi class="dim">{name}:</bdi> <bdi>{value}</bdi>
        </span>
      </label>
    {/each}
  </fieldset>
  <label>
    Duration <select bind:value={ms}>
      {#each Object.entries(DURATIONS) as [text, value] (value)}<option {value}>{text}</option>{/each}
    </select>
  </label>
  <label>Reason (optional) <input bind:value={comment} dir="auto" /></label>
  {#if !names.length}<div class="notice warn">
      <p>With nothing ticked, every alert of <Name kind="service" id={service} /> is silenced.</p>
    </div>
  {:else if unticked.length}<div class="notice warn">
      <p>This silences such alerts in every <bdi data-technical>{unticked.join(' and ')}</bdi>.</p>
    </div>{/if}
  <div aria-live="polite">
    {#await matching then { alerts: found, silenced, skipped }}
      {#each found.slice(0, 3) as match (match.id)}<small class="two">
          {match.id} <bdi>{headlineOf(match)}</bdi>
        </small>{/each}
      <SkippedServices {skipped} />
      <SilencedMonitors {silenced} />
    {:catch error}
      <Problem text={explain(error)} />
    {/await}
  </div>
</Dialog>

<style>
  .matched {
    position: sticky;
    top: 0;
    z-index: 1;
    padding-block: var(--s2);
    border-bottom: 1px solid var(--line);
    background: var(--paper);
  }
</style>
