<!-- The cell with which a triggered alert's row is acknowledged. On a phone it is a line of its own. -->
<script lang="ts">
  import { ConnectError, Code } from '@connectrpc/connect';
  import { BulkAction } from '$proto/alert_pb';
  import Problem from '../../parts/Problem.svelte';
  import { Sending } from '../../parts/sending.svelte';
  import { updateAlerts } from './bulk';
  import { acknowledgeLabel, type Row } from './folding';
  import type { SteadyRows } from './steady.svelte';

  export interface Rows {
    idsOf: (row: Row) => Promise<string[]>; // of the alerts that the row stands for
    reload: () => unknown;
  }
  // only: the screens on which it is shown, if not on all.
  const { row, rows, steady, only }: { row: Row; rows: Rows; steady: SteadyRows; only?: 'narrow' | 'wide' } = $props();
  const done = $derived(steady.acknowledged.has(row.alert.id));
  // Each row has its own, so that a tap does not wait for the row before it.
  const sending = new Sending();
  async function acknowledge() {
    const { idsOf, reload } = rows;
    const { failures } = await updateAlerts(await idsOf(row), { action: BulkAction.ACKNOWLEDGE }).finally(reload);
    if (failures.length) throw new ConnectError(failures[0].message, Code.FailedPrecondition);
  }
</script>

<td class={only}>
  <button
    class="compact"
    aria-label={done ? undefined : acknowledgeLabel(row)}
    aria-disabled={sending.busy || done}
    onclick={() => done || sending.run(() => steady.during(row, acknowledge))}
  >
    Acknowledge{done ? 'd' : row.identical ? ` ${row.identical + 1}` : ''}
  </button>
  <Problem text={sending.error} />
</td>

<style>
  td {
    width: 1%;
    text-align: right;
  }
  @media (max-width: 47.99rem) {
    /* Above the link that covers the row. */
    td {
      position: relative;
      z-index: 1;
      width: 100%;
    }
    button {
      width: 100%;
      min-height: var(--touch);
    }
  }
</style>
