<!-- An empty list. Its children are the buttons that fill it. Like <None>, it waits until its reads have succeeded. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Answers } from '../api/reads';
  import { placeholderFor } from './placeholder.svelte';

  const { of, title, text, children }: { of?: Answers; title: string; text: string; children?: Snippet } = $props();
  const instead = $derived.by(placeholderFor(() => of));
</script>

<div class="empty">
  {#if instead}
    <p>{instead}</p>
  {:else}
    <h2>{title}</h2>
    <p>{text}</p>
    {@render children?.()}
  {/if}
</div>
