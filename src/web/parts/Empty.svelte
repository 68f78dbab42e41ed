<!-- An empty list. Its children are the buttons that fill it. -->
<script lang="ts">
  import type { Snippet } from 'svelte';

  const { title, text, children }: { title: string; text: string; children?: Snippet } = $props();
</script>

<div class="empty">
  <h2>{title}</h2>
  <p>{text}</p>
  {@render children?.()}
</div>
