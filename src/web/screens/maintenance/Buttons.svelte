<!-- The buttons that act on one window of a maintenance. The screen shows the dialog, which outlasts the window's end. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { MaintenanceAction, MaintenanceState } from '$proto/maintenance_pb';
  import type { Actions } from '../../api/actions';
  import Problem from '../../parts/Problem.svelte';
  import { Sending } from '../../parts/sending.svelte';
  import { maintenances, type Adjustment } from './maintenance';

  interface Props {
    name: string;
    allowed: Actions;
    state: MaintenanceState;
    previous?: boolean; // the window of repeating maintenance that has ended
    brief?: boolean; // in a banner
    onask: (adjustment: Adjustment) => void;
    children?: Snippet; // further buttons
  }
  const { name, allowed, state: stands, previous = false, brief = false, onask, children }: Props = $props();
  const { SCHEDULED, IN_PROGRESS, ENDED } = MaintenanceState;
  type Button = [label: string, action: MaintenanceAction, name: string];
  const extend: Button = ['Extend', MaintenanceAction.EXTEND, 'extend'],
    end: Button = ['End now', MaintenanceAction.END, 'end'],
    cancel: Button = ['Cancel', MaintenanceAction.CANCEL, 'cancel'];
  const correct = (label: string): Button => [
    label,
    MaintenanceAction.CORRECT,
    previous ? 'correct_previous' : 'correct',
  ];
  // Several actions can do the same to a window, such as End and Cancel while it runs. Each state shows the plainest.
  const layouts: Partial<Record<MaintenanceState, Button[]>> = $derived({
    [SCHEDULED]: [correct('Change times'), cancel],
    [IN_PROGRESS]: brief ? [extend, end] : [extend, end, correct('Correct times')],
    [ENDED]: [correct('Correct times')],
  });
  const buttons = $derived(layouts[stands]?.filter(([, , action]) => allowed.can(action)) ?? []);

  const reading = new Sending();
  const ask = (action: MaintenanceAction): Promise<boolean> =>
    reading.run(async () => {
      const { maintenance } = await maintenances.getMaintenance({ name });
      onask({ maintenance: maintenance!, action, previous });
    });
</script>

<div class="actions">
  {#each buttons as [label, action] (label)}
    <button class={{ compact: brief }} aria-disabled={reading.busy} onclick={() => ask(action)}>{label}</button>
  {/each}
  {@render children?.()}
</div>
<Problem text={reading.error} />

<style>
  .actions:not(:has(:global(button))) {
    display: none;
  }
  .actions :global(button) {
    margin-left: 0;
  }
</style>
