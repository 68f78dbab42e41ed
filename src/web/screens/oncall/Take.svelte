<!-- Takes a pager from now on. -->
<script lang="ts">
  import type { OnCall } from '$proto/schedule_pb';
  import { clock, DAY, fromField, moment, toField, wire } from '../../api/time';
  import Crew from '../../parts/Crew.svelte';
  import When from '../../parts/When.svelte';
  import { DryRun } from './checks.svelte';
  import Conflicts from './Conflicts.svelte';
  import { schedules } from './shifts';

  let { on }: { on: OnCall } = $props();
  const ends = $derived(moment(on.until));
  // A shift may last for months.
  let until = $derived(toField(ends && ends < clock() + 7 * DAY ? ends : clock() + DAY));

  const request = $derived(fromField(until) ? { schedule: on.schedule, endsAt: wire(fromField(until)) } : undefined);
  const check = new DryRun(() => request && { ...request, dryRun: true }, schedules.takePager, (response) => response.shiftReport);

  export async function submit() {
    await check.confirm();
    await schedules.takePager({ ...request });
  }
</script>

<p>On call now: <Crew users={on.users} skipped={on.skipped} />{#if on.until}, until <When at={on.until} />{/if}</p>
<label>You are on call from now until <input type="datetime-local" required bind:value={until} /></label>
<Conflicts of={check.result?.shiftReport} />
