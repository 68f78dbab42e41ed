<!-- Actions for the selected alerts, and their outcome. -->
<script lang="ts">
  import { BulkAction, type Alert } from '$proto/alert_pb';
  import { count, word } from '../../api/words';
  import Dialog from '../../parts/Dialog.svelte';
  import Icon from '../../parts/Icon.svelte';
  import { Sending } from '../../parts/sending.svelte';
  import { offer } from '../../shell/actions.svelte';
  import { updateAlerts, type Change, type Outcome } from './bulk';
  import More from './More.svelte';

  interface Props {
    selected: Set<string>;
    total: number;
    list: Alert[];
    selectAll: () => unknown;
    settled: () => Promise<unknown>; // resolves when the selection has the alerts of every ticked row
    ondone: () => void;
  }
  const { selected, total, list, selectAll, settled, ondone }: Props = $props();
  const FAILURES_SHOWN = 10,
    NOTICE_MS = 8000;
  const sending = new Sending();
  let asking = $state.raw<{ action: BulkAction; ids: string[] }>();
  let failures = $state.raw<Outcome['failures']>([]);
  let notice = $state('');

  async function apply(change: Change) {
    const ids = [...selected];
    const outcome = await updateAlerts(ids, change).finally(ondone);
    ({ failures } = outcome);
    for (const id of ids) selected.delete(id);
    notice = `${word(BulkAction[change.action]).replace(/e?$/, 'ed')} ${count(outcome.updated.length, 'alert')}`;
  }
  $effect(() => {
    const timer = notice ? setTimeout(() => (notice = ''), NOTICE_MS) : undefined;
    return () => clearTimeout(timer);
  });

  const acknowledge = () => sending.run(() => settled().then(() => apply({ action: BulkAction.ACKNOWLEDGE })));
  const [resolve, ...others] = [
    BulkAction.RESOLVE,
    BulkAction.SNOOZE,
    BulkAction.ESCALATE,
    BulkAction.REASSIGN,
    BulkAction.MOVE,
    BulkAction.MERGE,
  ].map((action) => ({
    label: word(BulkAction[action]),
    run: () => settled().then(() => (asking = { action, ids: [...selected] })),
  }));
  const clear = { label: 'Clear selection', run: () => selected.clear() };
  offer(() => [
    total > 0 && { label: 'Select all matching alerts', key: '*', run: selectAll },
    total > 0 && {
      label: 'Select the focused alert',
      key: 'x',
      run: () => document.activeElement?.closest('tbody tr')?.querySelector('input')?.click(),
    },
    selected.size > 0 && { label: 'Acknowledge the selected alerts', key: 'a', run: acknowledge },
    selected.size > 0 && { label: 'Resolve the selected alerts', key: 'r', run: resolve.run },
  ]);
</script>

{#if selected.size}
  <div class="bulk" role="toolbar" aria-label="Selected alerts">
    <p>
      <b>{selected.size} selected</b>{#if selected.size < total}<button class="link" onclick={selectAll}>
          Select all {total}
        </button>{/if}
    </p>
    <button class="go compact" aria-disabled={sending.busy} onclick={acknowledge}>Acknowledge</button>
    <button class="plain compact" onclick={resolve.run}>Resolve</button>
    {#each others as { label, run } (label)}<button class="plain compact wide" onclick={run}>{label}</button>{/each}
    <span class="narrow"><More actions={[...others, clear]} /></span>
    <button class="square plain wide" aria-label={clear.label} onclick={clear.run}><Icon name="x" /></button>
  </div>
{:else if notice}
  <div class="bulk done" role="status"><Icon name="check" /><b>{notice}</b></div>
{/if}

{#if asking}
  {#await import('./ActionDialog.svelte') then { default: ActionDialog }}
    <ActionDialog
      {...asking}
      candidates={list.filter(({ id }) => selected.has(id))}
      from={asking.ids.map((id) => list.find((alert) => alert.id === id)?.service)}
      {apply}
      onclose={() => (asking = undefined)}
    />
  {:catch}
    <Dialog title="The form could not be loaded" onclose={() => (asking = undefined)}>
      <p>Check your connection and reload.</p>
    </Dialog>
  {/await}
{:else if sending.error}
  <Dialog title="The acknowledgement failed" onclose={() => (sending.error = '')}><p>{sending.error}</p></Dialog>
{:else if failures.length}
  <Dialog title="{count(failures.length, 'alert was', 'alerts were')} not changed" onclose={() => (failures = [])}>
    <ul>
      {#each failures.slice(0, FAILURES_SHOWN) as { alertId, message } (alertId)}<li>
          <b>{alertId}:</b>
          {message}
        </li>{/each}
    </ul>
    {#if failures.length > FAILURES_SHOWN}<p class="dim">and {failures.length - FAILURES_SHOWN} more</p>{/if}
  </Dialog>
{/if}

<style>
  .bulk {
    position: sticky;
    bottom: calc(var(--tabbar) + 1rem);
    z-index: 2;
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0.25rem;
    padding: 0.5rem 0.5rem 0.5rem var(--pad);
    border-radius: var(--round-2);
    background: var(--inverse);
    box-shadow: var(--float);
    color: #fff;
  }
  .bulk :global(.plain) {
    color: inherit;
  }
  .bulk p {
    display: flex;
    align-items: baseline;
    gap: 0 0.75rem;
    margin-right: auto;
    white-space: nowrap;
  }
  .link {
    font-size: var(--small);
  }
  .go {
    background: #2465d6;
  }
  .done {
    gap: 0.5rem;
    min-height: 2.875rem;
  }
  @media (max-width: 47.99rem) {
    .bulk {
      position: fixed;
      inset: auto 0 var(--tabbar);
      padding-right: 0.25rem;
      border-radius: 0;
      font-size: var(--small);
    }
    .bulk p {
      position: relative;
      flex-direction: column;
    }
    .link::after {
      inset: 0;
    }
  }
</style>
