<!-- The passages of a part that two people have changed in different ways. -->
<script lang="ts">
  import Problem from '../../parts/Problem.svelte';
  import { publicTitle, type Part } from './parts';
  import type { Texts } from './texts.svelte';

  const { texts, part }: { texts: Texts; part: Part } = $props();

  // The end of a long field is out of sight. Scrolling must not disturb somebody who is typing.
  function reveal(element: HTMLElement) {
    if (!document.activeElement?.matches('textarea')) element.scrollIntoView({ block: 'center' });
  }
</script>

{#snippet side(heading: string, text: string)}
  <div class="boxed">
    <b>{heading}</b>
    <p dir="auto" class={{ dim: !text.trim() }}>{text.trim() || '(deleted)'}</p>
  </div>
{/snippet}

<div class="stack tight" role="group" aria-label="Conflict in {part.label}" {@attach reveal}>
  <Problem text="Someone else changed the same text. Choose what to keep here. All other changes are kept." />
  {#each texts.conflicts(part) as { mine, theirs }, i (i)}
    <div class="sides">{@render side('Their text, saved', theirs)}{@render side('Your text', mine)}</div>
  {/each}
  <div class="actions">
    {#if part !== publicTitle}<button class="go" onclick={() => texts.resolve(part, 'both')}>Keep both</button>{/if}
    <button onclick={() => texts.resolve(part, 'mine')}>Keep mine</button>
    <button onclick={() => texts.resolve(part, 'theirs')}>Keep theirs</button>
  </div>
</div>

<style>
  .sides {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(16rem, 100%), 1fr));
    gap: var(--s2);
  }
  .boxed {
    padding: var(--s2) var(--s3);
  }
  .boxed p {
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
</style>
