<!-- On a schedule's page: an edit that waits for the next handoff. Its owners can apply it now. -->
<script lang="ts">
  import { ScheduleService, type Schedule } from '$proto/schedule_pb';
  import { clock, local, moment } from '../../api/time';
  import Consequences from '../../forms/Consequences.svelte';
  import Dialog from '../../parts/Dialog.svelte';
  import { schedules } from './shifts';

  const { schedule, manages }: { schedule: Schedule; manages: boolean } = $props();
  const until = $derived(moment(schedule.keptShifts.at(-1)?.endsAt));
  const request = $derived({ schedule: { name: schedule.name }, immediately: true });
  let asking = $state(false);
</script>

{#if until > clock()}
  <div class="notice">
    <p>An edit of the rotation takes effect at the next handoff, {local(until)}.</p>
    {#if manages}<button class="compact" onclick={() => (asking = true)}>Apply now</button>{/if}
  </div>
{/if}

{#if asking}
  <Dialog
    title="Apply the edit now?"
    verb="Apply now"
    submit={() => schedules.updateSchedule(request)}
    onclose={() => (asking = false)}
  >
    <p>The running shift goes to whoever has it in the edited rotation.</p>
    <Consequences calls={[[ScheduleService.method.updateSchedule, request]]} />
  </Dialog>
{/if}
