<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- The conflicts of an IncidentEdit, with both values. -->
<script lang="ts">
  import ConflictNotice from './ConflictNotice.svelte';
  import type { IncidentEdit } from './incidentEdit.svelte';
  import type { Values } from './values';

  const { edit, postHeading }: { edit: IncidentEdit; postHeading?: string } = $props();
  const textOf = (key: string, value: unknown): string =>
    (edit.shown(key)?.text?.(value as never) ?? [value ?? ''].flat().join(', ')) || 'empty';
</script>

<ConflictNotice {edit} {postHeading}>
  {#snippet change({ key, theirs, clashes })}
    {const label = $derived(edit.shown(key)?.label)}
    {#if clashes}
      <p><b>{label}</b></p>
      <p class="value"><b>Theirs:</b> <bdi>{textOf(key, theirs)}</bdi></p>
      <p class="value"><b>Yours:</b> <bdi>{textOf(key, (edit.value as Values)[key])}</bdi></p>
    {:else}
      <p class="value"><b>{label}</b> is now: <bdi>{textOf(key, theirs)}</bdi></p>
    {/if}
  {/snippet}
</ConflictNotice>

<style>
  .value {
    white-space: pre-line;
  }
  bdi {
    color: var(--ink);
  }
</style>
