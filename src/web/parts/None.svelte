<!-- A sentence that says there is nothing. It appears only once its reads have succeeded. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Answers } from '../api/reads';
  import { placeholderFor } from './placeholder.svelte';

  const { of, children }: { of?: Answers; children: Snippet } = $props();
  const instead = $derived.by(placeholderFor(() => of));
</script>

{#if instead}{instead}{:else}{@render children()}{/if}
