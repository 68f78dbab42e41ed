<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- In a form whose post found no quorum: offers to send it from this server. -->
<script lang="ts">
  import type { Sending } from './sending.svelte';

  const { sending }: { sending: Sending } = $props();
</script>

{#if sending.post}
  {#await import('./ConfirmPost.svelte') then { default: ConfirmPost }}
    <ConfirmPost {sending} />
  {:catch}
    <p class="dim">Reload the page to send this without a quorum.</p>
  {/await}
{/if}
