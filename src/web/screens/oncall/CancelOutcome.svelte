<!-- Who is on call if an override is cancelled, and which passed-on cover is cancelled with it. -->
<script lang="ts">
  import Worst from '../../parts/Worst.svelte';
  import { Preview } from './preview.svelte';
  import { names, periodOf, schedules } from './shifts';

  const { id }: { id: string } = $props();
  const SHOWN = 3;
  const check = new Preview(() => ({ id, dryRun: true }), schedules.deleteOverride);
  const impact = $derived(check.result?.shiftReport?.schedules.at(0));
</script>

<div class="stack tight" role="status">
  {#each check.result?.passedOn.filter(({ user }) => user) ?? [] as link (link.id)}
    <Worst text="The cover that was passed on to {names([link.user])} is cancelled too." />
  {/each}
  {#each impact?.changes.slice(0, SHOWN) ?? [] as change, i (i)}
    <p><b>{names(change.after)}</b> will be on call: {periodOf(change)}.</p>
  {:else}
    {#if check.result}<p>No shifts change.</p>{/if}
  {/each}
  {#if impact && impact.changeCount > SHOWN}<p>and {impact.changeCount - SHOWN} more shifts</p>{/if}
</div>
