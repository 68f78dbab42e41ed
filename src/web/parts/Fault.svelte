<!-- Something that is wrong: fire, with its shape. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import Mark from './Mark.svelte';

  let { children }: { children: Snippet } = $props();
</script>

<span class="fire"><Mark shape="triangle" />&nbsp;{@render children()}</span>
