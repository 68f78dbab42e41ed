<!-- One part of a post-mortem as it is read. The apology opens the document, so it has no heading. -->
<script lang="ts">
  import Markdown from '../../parts/Markdown.svelte';
  import { apology, type Part } from './parts';

  const { part, text }: { part: Part; text: string } = $props();
</script>

<section class="stack tight">
  {#if part !== apology}<h2>{part.label}</h2>{/if}
  {#if text.trim()}<Markdown {text} heading={part === apology ? 2 : 3} />
  {:else}<p class="dim">{part === apology ? 'The apology is not written yet.' : 'Not written yet.'}</p>{/if}
</section>

<style>
  section :global(h3) {
    font-size: 1.0625em;
  }
  section :global(table) {
    font-size: 0.9375em;
  }
  section :global(.prose tr > *) {
    padding: 0.5rem 1rem 0.5rem 0;
    border-width: 0 0 1px;
    background: none;
    vertical-align: top;
    overflow-wrap: break-word;
  }
</style>
