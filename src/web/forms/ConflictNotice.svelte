<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Lists what someone else has changed during an edit, and lets the user choose where the two clash. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Conflict, Edit } from './edit.svelte';

  interface Props {
    edit: Edit;
    postHeading?: string; // for a form that posts a successor, instead of replacing what is stored
    change: Snippet<[Conflict]>;
  }
  const { edit, postHeading, change }: Props = $props();
  const advice = $derived(
    edit.conflicts?.some(({ clashes }) => clashes) ? 'Choose which version to keep' : 'Review the form',
  );
</script>

{#if edit.conflicts}
  <div class="notice warn" role="alert" data-error>
    <div class="stack tight grow">
      <p>
        <b>{postHeading ?? 'Someone else saved changes while you were editing.'}</b>
        {advice}{postHeading ? ' before you post' : ', and save again'}.
      </p>
      {#each edit.conflicts as conflict (conflict.key)}
        <div class="change">
          {@render change(conflict)}
          {#if conflict.clashes && !postHeading}<p>Saving replaces their version with yours.</p>{/if}
        </div>
        {#if conflict.clashes}
          <div class="actions">
            <button type="button" class="compact" onclick={() => edit.keepMine(conflict)}>Keep mine</button>
            <button type="button" class="compact" onclick={() => edit.keepTheirs(conflict)}>Keep theirs</button>
          </div>
        {/if}
      {/each}
    </div>
  </div>
{/if}

<style>
  .change {
    overflow-wrap: anywhere;
  }
  .actions button {
    margin-left: 0;
  }
</style>
