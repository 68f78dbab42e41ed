<!-- Follows a redaction or an erasure, and shows where the text is still in use. -->
<script lang="ts">
  import { RedactionService } from '$proto/redaction_pb';
  import { client } from '../../api/client';
  import { query } from '../../api/live';
  import Dialog from '../../parts/Dialog.svelte';
  import Problem from '../../parts/Problem.svelte';

  const { id, onclose }: { id: bigint; onclose: () => void } = $props();
  const recent = query(
    () => client(RedactionService).listRedactions({ pageSize: 20 }),
    () => false,
  );
  const job = $derived($recent.data?.jobs.find((candidate) => candidate.id === id));
</script>

<Dialog title={job?.finishedAt ? 'Redaction finished' : 'Redaction in progress'} {onclose}>
  <Problem text={$recent.error} />
  <p role="status">
    {#if job?.finishedAt}
      Changed events: {job.events}. Other records: {job.records}. The <a href="/cluster">Servers</a> page warns until every
      server has compacted its files.
    {:else}
      Watchfire is searching the history. You can close this, and see the result under <a href="/settings/redactions">
        Redactions
      </a>.
    {/if}
  </p>
  {#if job?.remaining.length}
    <div class="notice warn"><p><b>Still in use in:</b> <bdi>{job.remaining.join('; ')}</bdi></p></div>
  {/if}
</Dialog>
