<!-- Offers to separate two rotations that have fallen into step, by moving one of them on by one person. -->
<script lang="ts">
  import { ScheduleService } from '$proto/schedule_pb';
  import Consequences from '../../forms/Consequences.svelte';
  import Dialog from '../../parts/Dialog.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { scheduleTitle } from './availability';
  import Conflicts from './Conflicts.svelte';
  import Impact from './Impact.svelte';
  import { Preview } from './preview.svelte';
  import { schedules } from './shifts';

  const { name, onclose }: { name: string; onclose: () => void } = $props();
  let layer = $state(1);
  const found = new Preview(() => ({ name }), schedules.getSchedule);
  const layers = $derived(found.result?.schedule?.layers ?? []);
  const request = $derived({
    schedule: { name, layers, revision: found.result?.schedule?.revision },
    updateMask: { paths: ['layers'] },
    advanceLayer: layer,
  });
  const checked = new Preview(
    () => (layers.length ? { ...request, dryRun: true } : undefined),
    schedules.updateSchedule,
  );
</script>

<Dialog
  title="Advance {scheduleTitle(name)} by one person"
  verb="Advance"
  noDraft
  submit={() => schedules.updateSchedule({ ...request, notify: true })}
  {onclose}
>
  <p>The next person in the rotation goes on call now. The order and the handoff times stay the same.</p>
  {#if layers.length > 1}
    <label class="field">
      <span>Layer</span>
      <select bind:value={layer}>
        {#each layers as one, i (i)}<option value={i + 1}>{one.name || `Layer ${i + 1}`}</option>{/each}
      </select>
    </label>
  {/if}
  <Problem text={found.error || checked.error} />
  <Conflicts of={checked.result?.shiftReport} asksForCover />
  {#if checked.result}<Impact impact={checked.result.shiftReport?.schedules[0]} />{/if}
  <Consequences calls={layers.length ? [[ScheduleService.method.updateSchedule, request]] : undefined} warningsOnly />
</Dialog>
