<!-- In the schedule editor: who stays on call until the next handoff, and the choice to apply the edit now. -->
<script lang="ts">
  import { onDestroy } from 'svelte';
  import type { ScheduleImpact } from '$proto/schedule_pb';
  import { local, moment } from '../../api/time';
  import { scheduleTitle } from './availability';
  import { names } from './shifts';
  import { timing } from './timing.svelte';

  const { impacts }: { impacts: ScheduleImpact[] } = $props();
  const kept = $derived(impacts.flatMap(({ schedule, kept }) => (kept ? [{ schedule, kept }] : [])));
  const immediate = $derived(
    impacts.flatMap(({ schedule, compared, changes }) =>
      changes
        .filter(({ startsAt, before }) => before.length && moment(startsAt) === moment(compared?.startsAt))
        .map((change) => ({ schedule, change })),
    ),
  );
  onDestroy(() => (timing.immediately = false));
</script>

{#if kept.length || immediate.length || timing.immediately}
  <section class={['notice', { warn: immediate.length }]} aria-label="When the edit takes effect">
    <div class="stack tight">
      {#each immediate as { schedule, change } (schedule)}
        <p>
          <b>{names(change.after)} {change.after.length > 1 ? 'go' : 'goes'} on call now</b>
          in {scheduleTitle(schedule)}, instead of {names(change.before)}.
        </p>
      {/each}
      {#each kept as { schedule, kept: { users, endsAt } } (schedule)}
        <p>
          <b>{names(users)} {users.length > 1 ? 'stay' : 'stays'} on call</b> in {scheduleTitle(schedule)}. The edit
          takes effect at the next handoff, {local(moment(endsAt))}.
        </p>
      {/each}
      {#if kept.length || timing.immediately}
        <label class="tick"><input type="checkbox" bind:checked={timing.immediately} /> Apply the edit now</label>
      {/if}
    </div>
  </section>
{/if}
