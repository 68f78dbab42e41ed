<!-- Takes a pager from now on. -->
<script lang="ts">
  import type { OnCall } from '$proto/schedule_pb';
  import { clock, DAY, fromField, moment, toField, wire } from '../../api/time';
  import Choose from '../../parts/Choose.svelte';
  import Crew from '../../parts/Crew.svelte';
  import Dialog from '../../parts/Dialog.svelte';
  import When from '../../parts/When.svelte';
  import { DryRun } from './checks.svelte';
  import Conflicts from './Conflicts.svelte';
  import { schedules, titleOf } from './shifts';

  let { among, onclose }: { among: OnCall[]; onclose: () => void } = $props();
  let chosen = $state('');
  const on = $derived(among.find((o) => o.schedule === chosen) ?? among[0]);
  const ends = $derived(moment(on?.until));
  // A shift may last for months.
  let until = $derived(toField(ends && ends < clock() + 7 * DAY ? ends : clock() + DAY));

  const request = $derived(on && fromField(until) ? { schedule: on.schedule, endsAt: wire(fromField(until)) } : undefined);
  const check = new DryRun(() => request && { ...request, dryRun: true }, schedules.takePager, (response) => response.shiftReport);

  async function submit() {
    await check.confirm();
    await schedules.takePager({ ...request });
  }
</script>

{#if on}
  <Dialog title={among.length > 1 ? 'Take over a shift' : `Take over ${titleOf(on)}`} verb="Take over" {submit} {onclose}>
    {#if among.length > 1}
      <Choose label="Schedule" choices={among.map((o) => [o.schedule, titleOf(o)])} bind:value={() => on.schedule, (name) => (chosen = name)} />
    {/if}
    <p>On call now: <Crew users={on.users} />{#if on.until}, until <When at={on.until} />{/if}</p>
    <label>You are on call from now until <input type="datetime-local" required bind:value={until} /></label>
    <Conflicts of={check.result?.shiftReport} />
  </Dialog>
{/if}
