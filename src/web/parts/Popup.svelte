<!-- The options of a combobox. It floats below its parent, or above it if there is more room, and no dialog clips it. -->
<script lang="ts">
  import type { Snippet } from 'svelte';

  const { children }: { children: Snippet } = $props();
  const GAP = 4,
    MIN_WIDTH = 240,
    MIN_ROOM = 200,
    MAX_HEIGHT = 340;

  // It runs in every frame, because scrolling, a phone's keyboard and late answers all move the parent.
  function follow(popup: HTMLElement): () => void {
    let frame = 0,
      top = 0;
    function place(): void {
      const field = popup.parentElement!.getBoundingClientRect(),
        width = Math.max(field.width, MIN_WIDTH),
        below = (visualViewport?.height ?? innerHeight) - field.bottom,
        up = below < MIN_ROOM && field.top > below;
      popup.style.width = `${width}px`;
      popup.style.left = `${Math.min(field.left, innerWidth - width - GAP)}px`;
      popup.style.maxHeight = `${Math.min(MAX_HEIGHT, (up ? field.top : below) - 3 * GAP)}px`;
      const own = popup.getBoundingClientRect();
      top += Math.trunc(up ? field.top - GAP - own.bottom : field.bottom + GAP - own.top);
      popup.style.top = `${top}px`;
      frame = requestAnimationFrame(place);
    }
    place();
    return () => cancelAnimationFrame(frame);
  }
</script>

<div role="presentation" onmousedown={(event) => event.preventDefault()} {@attach follow}>{@render children()}</div>

<style>
  div {
    position: fixed;
    top: 0;
    z-index: 6;
    display: flex;
    flex-direction: column;
    padding: 0.25rem;
    border: 1px solid var(--line-2);
    border-radius: 0.5rem;
    background: var(--paper);
    box-shadow: var(--float);
  }
  div :global {
    ul {
      overflow: auto;
      overscroll-behavior: contain;
    }
    li,
    [role='status'] {
      display: flex;
      align-items: center;
      gap: 0.5rem;
      min-height: var(--touch);
      padding: 0 0.5rem;
    }
    li {
      border-radius: var(--round);
      color: var(--ink);
      cursor: pointer;
    }
    li:hover,
    [aria-selected='true'] {
      background: var(--you-wash);
    }
  }
</style>
