<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Offers to send a form's post from this server: at once if it is planned, and otherwise after its refusal. -->
<script lang="ts">
  import { link } from '../api/link';
  import type { Planned, Sending } from './sending.svelte';

  const { sending, planned }: { sending: Sending; planned?: Planned } = $props();
  const shown = $derived(sending.post ? true : $link.state === 'no quorum' && !!planned);
  const key = $derived(JSON.stringify(planned));
</script>

{#if shown}
  {#await import('./ConfirmPost.svelte') then { default: ConfirmPost }}
    {#key key}<ConfirmPost {sending} {planned} />{/key}
  {:catch}
    <p class="dim">Reload the page to send this without a quorum.</p>
  {/await}
{/if}
