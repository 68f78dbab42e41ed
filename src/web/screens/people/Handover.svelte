<!-- What an offboarding does, the worst first: what is left, which alerts page again, and who gets each duty. -->
<script lang="ts">
  import type { RevokeRoleResponse } from '$proto/access_pb';
  import type { Snippet } from 'svelte';
  import { count, isolate } from '../../api/words';
  import Worst from '../../parts/Worst.svelte';
  import { nameOf } from '../../shell/who.svelte';
  import { withNames } from './preview.svelte';
  import Transfers from './Transfers.svelte';

  // The children come between the warnings and the transfers.
  const { name, of, children }: { name: string; of: RevokeRoleResponse; children?: Snippet } = $props();
  const lost = $derived(of.alerts.filter(({ pages }) => !pages.length).map(({ id }) => id));
</script>

<Worst grave text={lost.length ? `${lost.join(', ')} will page nobody.` : ''} />
{#each of.left as duty (duty)}
  <div class="notice warn"><p><b>Reassign by hand:</b> {nameOf(name)} {withNames(duty)}</p></div>
{/each}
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
{@render children?.()}
<div class="field">
  <span>What is transferred</span>
  <Transfers
    of={of.transfers}
    none={of.left.length ? 'Nothing is transferred.' : 'This user has no shifts or resources.'}
  />
</div>

<style>
  small {
    display: block;
  }
</style>
