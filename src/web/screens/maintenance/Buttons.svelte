<!-- The buttons that act on one window of a maintenance. The screen shows the dialog, which outlasts the window's end. -->
<script lang="ts">
  import { MaintenanceAction, MaintenanceState } from '$proto/maintenance_pb';
  import Problem from '../../parts/Problem.svelte';
  import { Sending } from '../../parts/sending.svelte';
  import { maintenances, type Adjustment } from './maintenance';

  interface Props {
    name: string;
    state: MaintenanceState;
    previous?: boolean; // the window of repeating maintenance that has ended
    brief?: boolean; // in a banner
    onask: (adjustment: Adjustment) => void;
  }
  const { name, state: stands, previous = false, brief = false, onask }: Props = $props();
  const { EXTEND, END, CANCEL, CORRECT } = MaintenanceAction;
  const buttons: [label: string, action: MaintenanceAction][] = $derived(
    stands === MaintenanceState.SCHEDULED
      ? [
          ['Change times', CORRECT],
          ['Cancel', CANCEL],
        ]
      : stands === MaintenanceState.ENDED
        ? [
            ['Extend', EXTEND],
            ['Correct times', CORRECT],
          ]
        : [['Extend', EXTEND], ['End now', END], ...(brief ? [] : [['Correct times', CORRECT] as [string, number]])],
  );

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
</div>
<Problem text={reading.error} />

<style>
  .actions button {
    margin-left: 0;
  }
</style>
