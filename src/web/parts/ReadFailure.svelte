<!-- The one notice for all reads that have failed. The shell shows it, and so does a dialog, which covers the shell. -->
<script lang="ts">
  import { link } from '../api/link';
  import { unsettled } from '../api/reads';

  const { banner = false }: { banner?: boolean } = $props();
  const FEEDBACK_MS = 1000; // a retry may fail faster than anybody can see

  const failed = $derived($unsettled.find(({ state }) => state === 'failed'));
  // Without a connection, the line above the screen already says how old the data is.
  const shown = $derived(failed ?? ($link.state !== 'offline' && $unsettled.find(({ state }) => state === 'outdated')));
  let retrying = $state(false);

  function retry(): void {
    if (retrying) return;
    retrying = true;
    setTimeout(() => (retrying = false), FEEDBACK_MS);
    for (const read of $unsettled) read.retry?.();
  }
</script>

{#if shown}
  <div class={['notice', 'warn', { banner }]} role="alert">
    <p><b>Some data {failed ? 'could not be loaded' : 'may be out of date'}.</b> {shown.reason}</p>
    <button type="button" class="compact" aria-disabled={retrying} onclick={retry}>Retry</button>
  </div>
{/if}

<style>
  .notice {
    flex-wrap: nowrap;
  }
  .notice button {
    margin-left: 0;
  }
  p {
    overflow-wrap: anywhere;
  }
  .banner {
    padding: 0.375rem var(--gutter);
    border-bottom: 1px solid var(--line);
    border-radius: 0;
  }
</style>
