<!-- Asks for the schedule, unless there is only one, and then opens the form of an override. -->
<script lang="ts">
  import type { ScheduleLane } from '$proto/shift_pb';
  import { untrack } from 'svelte';
  import Choose from '../../parts/Choose.svelte';
  import Dialog from '../../parts/Dialog.svelte';
  import OverrideDialog from '../oncall/OverrideDialog.svelte';
  import { titleOf } from '../oncall/shifts';

  const { lanes, onclose }: { lanes: ScheduleLane[]; onclose: () => void } = $props();
  let schedule = $state(untrack(() => lanes[0].schedule)),
    chosen = $state(untrack(() => lanes.length === 1));
  let confirmed = false;
</script>

{#if chosen}
  <OverrideDialog {schedule} {onclose} />
{:else}
  <Dialog
    title="Create override"
    verb="Continue"
    submit={async () => (confirmed = true)}
    onclose={() => (confirmed ? (chosen = true) : onclose())}
  >
    <Choose label="Schedule" choices={lanes.map((lane) => [lane.schedule, titleOf(lane)])} bind:value={schedule} />
  </Dialog>
{/if}
