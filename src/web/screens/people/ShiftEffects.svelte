<!-- Who gains shifts, and where nobody is on call, after a user leaves or is demoted. -->
<script lang="ts">
  import type { ShiftReport } from '$proto/schedule_pb';
  import { local, moment } from '../../api/time';
  import Icon from '../../parts/Icon.svelte';
  import Name from '../../parts/Name.svelte';
  import { nameOf } from '../../shell/who.svelte';
  import Conflicts from '../oncall/Conflicts.svelte';

  const { report }: { report?: ShiftReport } = $props();
</script>

<Conflicts of={report} asksForCover />
{#each report?.schedules ?? [] as { schedule, changes, users } (schedule)}
  {const gap = $derived(changes.find(({ after }) => !after.length))}
  {const next = $derived(users.find(({ gained }) => gained))}
  {#if gap}
    <div class="notice fire">
      <Icon name="warning" />
      <p><b>Nobody is on call in <Name kind="schedule" id={schedule} /></b> from {local(moment(gap.startsAt))}.</p>
    </div>
  {:else if next}
    <div class="notice ok">
      <Icon name="check" />
      <p>
        <bdi>{nameOf(next.user)}</bdi> takes over shifts in <b><Name kind="schedule" id={schedule} /></b>, starting {local(
          moment(next.firstChangeAt),
        )}.
      </p>
    </div>
  {/if}
{/each}
{#if report?.omittedCount}<small>{report.omittedCount} more schedules are not previewed.</small>{/if}
