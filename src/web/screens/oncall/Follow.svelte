<!-- Converts a secondary schedule into a follower of its primary, with the turns that keep its shifts. -->
<script lang="ts">
  import { ScheduleService } from '$proto/schedule_pb';
  import Consequences from '../../forms/Consequences.svelte';
  import Dialog from '../../parts/Dialog.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { scheduleTitle } from './availability';
  import Conflicts from './Conflicts.svelte';
  import { followerRole, type Pair } from './follow';
  import Impact from './Impact.svelte';
  import { Preview } from './preview.svelte';
  import { names, schedules } from './shifts';

  interface Props {
    pair: Pair;
    onfollowed?: (secondary: string) => void;
    onclose: () => void;
  }
  const { pair, onfollowed, onclose }: Props = $props();
  const [primary, secondary] = $derived([pair.primary.name, pair.secondary.name].map(scheduleTitle));
  const request = $derived({
    schedule: { name: pair.secondary.name, follows: pair.primary.name, revision: pair.secondary.revision },
    updateMask: { paths: ['follows'] },
    matchTurns: true,
  });
  const checked = new Preview(() => ({ ...request, dryRun: true }), schedules.updateSchedule);
  const kept = $derived(checked.result?.shiftReport?.schedules.at(0)?.kept);

  async function submit(): Promise<void> {
    const { schedule } = await schedules.updateSchedule({ ...request, notify: true });
    onfollowed?.(schedule!.name);
  }
</script>

<Dialog title="Let {secondary} follow {primary}" verb="Follow" noDraft {submit} {onclose}>
  <p>You then add and remove people only in {primary}. {secondary} loses its own layers, and keeps its overrides.</p>
  <Problem text={checked.error} />
  {#if checked.result}
    <p>{secondary} will always have {followerRole(checked.result.schedule!.turnsAhead)} of the rotation.</p>
    {#if kept}<p>{names(kept.users)} {kept.users.length > 1 ? 'stay' : 'stays'} on call until the next handoff.</p>{/if}
    <Conflicts of={checked.result.shiftReport} asksForCover />
    <Impact impact={checked.result.shiftReport?.schedules[0]} />
  {/if}
  <Consequences calls={[[ScheduleService.method.updateSchedule, request]]} warningsOnly />
</Dialog>
