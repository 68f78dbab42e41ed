<!-- One entry of the audit log, with its values before and after. -->
<script lang="ts">
  import type { AuditEntry } from '$proto/access_pb';
  import { local, moment } from '../../api/time';
  import Dialog from '../../parts/Dialog.svelte';
  import { sentenceOf } from './audit';

  const { entry, onclose }: { entry: AuditEntry; onclose: () => void } = $props();
  const sentence = (text: string) => text.charAt(0).toUpperCase() + text.slice(1);
  const credential = $derived(/\[(tok-\d+)\]$/.exec(entry.description)?.[1]);
</script>

<Dialog title="Change" {onclose}>
  <p><b><bdi>{sentenceOf(entry)}</bdi></b></p>
  <p class="dim">
    {local(moment(entry.at))}, event {entry.seq}{#if credential}, with the credential <code data-technical>
        {credential}
      </code>{/if}
  </p>
  {#if entry.reason}<p>Reason: <bdi>{entry.reason}</bdi></p>{/if}
  {#each entry.changes as { field, before, after, description }, i (i)}
    <section>
      <h3><bdi>{sentence(field || description)}</bdi></h3>
      {#if field}
        <dl>
          <dt>Before</dt>
          <dd class={{ dim: !before }}><bdi>{before || 'None'}</bdi></dd>
          <dt>After</dt>
          <dd class={{ dim: !after }}><bdi>{after || 'None'}</bdi></dd>
        </dl>
      {/if}
    </section>
  {/each}
</Dialog>

<style>
  p,
  dd {
    overflow-wrap: anywhere;
  }
  dl {
    display: grid;
    grid-template-columns: auto 1fr;
    gap: 0.125rem 0.75rem;
  }
  dd {
    white-space: pre-line;
  }
  dt {
    color: var(--ink-2);
  }
</style>
