<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Changes a schedule's name, its ID, or both. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { Schedule } from '$proto/schedule_pb';
  import { idFor } from '../../forms/ids';
  import Dialog from '../../parts/Dialog.svelte';
  import { go } from '../../shell/router.svelte';
  import { schedulePath, schedules } from './shifts';

  const { schedule, onclose }: { schedule: Schedule; onclose: () => void } = $props();
  const { name, displayName } = untrack(() => schedule);
  let savedTitle = displayName || name,
    title = $state(displayName || name),
    typedId = $state(name);
  const id = $derived(typedId === name ? name : idFor(typedId));

  // The ID comes last, because the page leaves its old address at once.
  async function submit(): Promise<void> {
    if (title.trim() !== savedTitle)
      await schedules.updateSchedule({
        schedule: { name, displayName: title.trim() },
        updateMask: { paths: ['display_name'] },
      });
    savedTitle = title.trim();
    if (id === name) return;
    await schedules.renameSchedule({ name, newName: id });
    go(schedulePath(id), true);
  }
</script>

<Dialog title="Rename {displayName || name}" verb="Rename schedule" {submit} {onclose}>
  <label>Name <input bind:value={title} required dir="auto" /></label>
  <label>ID <input bind:value={typedId} required autocapitalize="none" spellcheck="false" /></label>
  <p class="dim" role="status">
    {#if id && id !== name}
      The ID becomes <code data-technical>{id}</code>. The schedule keeps its shifts, overrides, calendar feeds and
      history, and old links keep working. If you use <code data-technical>watchfire apply</code>, change the ID in your
      files too.
    {:else}Links, the API and configuration files use the ID. You can keep it.{/if}
  </p>
</Dialog>
