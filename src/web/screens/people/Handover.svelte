<!-- What an offboarding does: who gets each duty, which alerts page again, and what is left. -->
<script lang="ts">
  import type { RevokeRoleResponse } from '$proto/access_pb';
  import { count, isolate } from '../../api/words';
  import { nameOf } from '../../shell/who.svelte';
  import { withNames } from './preview.svelte';
  import Transfers from './Transfers.svelte';

  const { name, of }: { name: string; of: RevokeRoleResponse } = $props();
</script>

{#if of.alertCount}
  <div class="notice warn">
    <div class="stack tight">
      <p><b>{count(of.alertCount, 'open alert')} will page again at once.</b></p>
      {#each of.alerts as { id, summary, urgent, unanswered, pages } (id)}
        <p>
          <a href="/alerts/{id}" target="_blank">{id}</a> <bdi>{summary}</bdi>
          <small>
            {unanswered ? 'Triggered' : 'Acknowledged'} · {urgent ? 'High' : 'Low'} urgency · pages {pages
              .map(nameOf)
              .map(isolate)
              .join(', ') || 'nobody'}
          </small>
        </p>
      {/each}
      {#if of.alertCount > of.alerts.length}<small>And {of.alertCount - of.alerts.length} more.</small>{/if}
    </div>
  </div>
{/if}
<Transfers
  of={of.transfers}
  none={of.left.length ? 'Nothing is transferred.' : 'This user has no shifts or resources.'}
/>
{#each of.left as duty (duty)}
  <div class="notice warn"><p><b>Reassign by hand:</b> {nameOf(name)} {withNames(duty)}</p></div>
{/each}

<style>
  small {
    display: block;
  }
</style>
