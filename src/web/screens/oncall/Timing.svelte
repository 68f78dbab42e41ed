<!-- In the schedule editor: who stays on call until the next handoff, and the choice to apply the edit now. -->
<script lang="ts">
  import { onDestroy } from 'svelte';
  import type { ScheduleImpact } from '$proto/schedule_pb';
  import { local, moment } from '../../api/time';
  import Worst from '../../parts/Worst.svelte';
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

<!-- Nothing matters more than a pager that moves the moment the edit is saved. -->
<Worst
  grave
  text={immediate
    .map(
      ({ schedule, change: { before, after } }) =>
        `${names(after)} ${after.length > 1 ? 'go' : 'goes'} on call now in ${scheduleTitle(schedule)}, instead of ${names(before)}.`,
    )
    .join(' ')}
/>
{#if kept.length || timing.immediately}
  <section class="notice" aria-label="When the edit takes effect">
    <div class="stack tight">
      {#each kept as { schedule, kept: { users, endsAt } } (schedule)}
        <p>
          <b>{names(users)} {users.length > 1 ? 'stay' : 'stays'} on call</b> in {scheduleTitle(schedule)}. The edit
          takes effect at the next handoff, {local(moment(endsAt))}.
        </p>
      {/each}
      <label class="tick"><input type="checkbox" bind:checked={timing.immediately} /> Apply the edit now</label>
    </div>
  </section>
{/if}
