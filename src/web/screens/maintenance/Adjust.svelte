<!-- Extends, ends, cancels or corrects one window of a maintenance, for all its services and for customers at once. -->
<script lang="ts">
  import { Code, ConnectError } from '@connectrpc/connect';
  import { untrack } from 'svelte';
  import { MaintenanceAction, MaintenanceService, MaintenanceState } from '$proto/maintenance_pb';
  import { reasonOf } from '../../api/client';
  import { clock, fromField, HOUR, local, MINUTE, moment, toField, wire, zoneName } from '../../api/time';
  import { count } from '../../api/words';
  import Consequences from '../../forms/Consequences.svelte';
  import { titleOf } from '../../forms/resource';
  import Dialog from '../../parts/Dialog.svelte';
  import { Preview } from '../oncall/preview.svelte';
  import Dependents from './Dependents.svelte';
  import {
    FollowingEnd,
    maintenances,
    repeats,
    serviceNames,
    spanText,
    type Adjustment,
    type Span,
  } from './maintenance';
  import Overlaps from './Overlaps.svelte';

  const { maintenance: opened, action, previous, onclose }: Adjustment & { onclose: () => void } = $props();
  const { EXTEND, END, CANCEL, CORRECT } = MaintenanceAction;
  const LONGER = { '30 min': 30 * MINUTE, '1 h': HOUR, '2 h': 2 * HOUR, '4 h': 4 * HOUR };

  let maintenance = $state.raw(untrack(() => opened));
  const { name, revision, services, body, status } = $derived(maintenance);
  const window: Span = $derived((previous ? status?.previous : status) ?? {});
  const running = $derived(!previous && status?.state === MaintenanceState.IN_PROGRESS);
  const silenced = $derived(serviceNames(services));
  const verb = $derived(
    action === EXTEND
      ? 'Extend'
      : action === END
        ? 'End now'
        : action === CORRECT
          ? 'Save times'
          : `Cancel ${repeats(maintenance) ? 'this window' : 'maintenance'}`,
  );
  const heading = $derived(
    action === EXTEND ? 'Extend' : action === END ? 'End' : action === CANCEL ? 'Cancel' : 'Correct the times of',
  );

  const later = (ms: number): string => toField(moment(window.endsAt) + ms);
  let starts = $state(untrack(() => toField(moment(window.startsAt)))),
    ends = $state(untrack(() => (action === EXTEND ? later(HOUR) : toField(moment(window.endsAt))))),
    closingText = $state('');
  const original = untrack(() => ({ starts, ends: toField(moment(window.endsAt)) }));

  const over = $derived(previous || status?.state === MaintenanceState.ENDED);
  const latest = $derived(over ? toField(Math.max(clock(), moment(window.endsAt))) : undefined);

  // Only a window that has not begun moves as a whole. Otherwise each time is a correction of its own.
  const end = new FollowingEnd();
  function setStart(text: string): void {
    if (!running && !over && ends) ends = toField(end.after(fromField(starts), fromField(text), fromField(ends)));
    starts = text;
  }

  // An untouched field sends nothing, because it shows no seconds.
  const changed = (text: string, before: string) => (text && text !== before ? wire(fromField(text)) : undefined);
  const request = $derived({
    name,
    action,
    revision,
    window: repeats(maintenance) ? wire(moment(window.endsAt) - 1) : undefined,
    startsAt: action === CORRECT ? changed(starts, original.starts) : undefined,
    endsAt: action === CORRECT || action === EXTEND ? changed(ends, original.ends) : undefined,
  });
  const trial = new Preview(() => ({ ...request, dryRun: true }), maintenances.adjustMaintenance);

  async function submit(): Promise<void> {
    if (action === CORRECT && !request.startsAt && !request.endsAt) return;
    await maintenances.adjustMaintenance({ ...request, closingText }).catch(async (error: unknown) => {
      if (reasonOf(error) !== 'STALE_REVISION') throw error;
      maintenance = (await maintenances.getMaintenance({ name })).maintenance!;
      throw new ConnectError(
        `Someone else has changed this maintenance. It is now ${spanText(window)}. Check it, and try again`,
        Code.Aborted,
      );
    });
  }
</script>

<Dialog title="{heading} {titleOf(maintenance)}" {verb} danger={action === CANCEL} noDraft {submit} {onclose}>
  <p class="dim">{spanText(window)}{repeats(maintenance) ? '. Its other windows stay as they are' : ''}.</p>
  {#if action === CORRECT}
    <label>
      Starts ({zoneName()}) <input type="datetime-local" required max={latest} bind:value={() => starts, setStart} />
    </label>
  {/if}
  {#if action === EXTEND}
    <div class="actions" role="group" aria-label="Extend by">
      {#each Object.entries(LONGER) as [label, ms] (ms)}
        <button type="button" aria-pressed={ends === later(ms)} onclick={() => (ends = later(ms))}>+{label}</button>
      {/each}
    </div>
  {/if}
  {#if action === CORRECT || action === EXTEND}
    <label>Ends ({zoneName()}) <input type="datetime-local" required max={latest} bind:value={ends} /></label>
  {/if}

  {#if services.length && action === EXTEND && fromField(ends)}
    <p>Alerts of {silenced} are silenced until {local(fromField(ends))}.</p>
  {:else if over}
    <p>This only corrects the record. If the work goes on, schedule new maintenance.</p>
  {:else if services.length && action === CORRECT}
    <p>The new times also decide when alerts of {silenced} are silenced.</p>
  {:else if services.length && running}
    <p>
      It stops silencing {silenced}.
      {#if status?.heldAlerts}<b>It silences {count(status.heldAlerts, 'open alert')}.</b>{/if}
      Open alerts start paging{trial.result?.overlaps.length ? ', unless other planned work silences them' : ''}.
    </p>
  {:else if services.length && action === CANCEL}
    <p>Alerts of {silenced} will page as usual.</p>
  {/if}
  {#if body && action === END}
    <label>
      What customers read
      <textarea rows="2" dir="auto" placeholder="The maintenance is over." bind:value={closingText}></textarea>
    </label>
  {:else if body}
    <p>The status page {action === CANCEL ? 'shows it as cancelled' : 'shows the new times'}.</p>
  {/if}
  <Dependents trial={trial.result} />
  <Overlaps windows={trial.result?.overlaps} heading="Other planned work overlaps it, and stays as it is:" />
  <Consequences calls={[[MaintenanceService.method.adjustMaintenance, request]]} warningsOnly />
</Dialog>

<style>
  [aria-pressed='true'] {
    border-color: var(--you);
    color: var(--you);
  }
</style>
