<!-- A button that opens further actions. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import Icon from '../../parts/Icon.svelte';
  import type { Action } from '../../shell/actions.svelte';

  // children: notes below the actions, such as why one is missing.
  const { actions, children }: { actions: Action[]; children?: Snippet } = $props();
  const id = $props.id();
  const MENU_PX = 280; // the widest menu
  let place = $state({ top: 'auto', bottom: 'auto', left: 'auto', right: '0' });

  function position({ currentTarget }: { currentTarget: HTMLElement }) {
    const { top, bottom, left, right } = currentTarget.getBoundingClientRect(),
      upwards = top > innerHeight / 2,
      rightwards = right < MENU_PX;
    place = {
      top: upwards ? 'auto' : `${bottom}px`,
      bottom: upwards ? `${innerHeight - top}px` : 'auto',
      left: rightwards ? `${Math.min(left, innerWidth - MENU_PX)}px` : 'auto',
      right: rightwards ? 'auto' : `${innerWidth - right}px`,
    };
  }
</script>

<button class="square plain" aria-label="More actions" popovertarget={id} onclick={position}>
  <Icon name="more" />
</button>
<div {id} popover style:top={place.top} style:bottom={place.bottom} style:left={place.left} style:right={place.right}>
  {#each actions as { label, run } (label)}<button
      class="nav-item"
      popovertarget={id}
      popovertargetaction="hide"
      onclick={run}
    >
      {label}
    </button>{/each}
  {@render children?.()}
</div>

<style>
  [popover] {
    margin: 0.25rem 0;
    padding: 0.25rem;
    border: 1px solid var(--line-2);
    border-radius: 0.5rem;
    background: var(--paper);
    box-shadow: var(--float);
  }
  [popover] > :global(small) {
    display: block;
    max-width: 16rem;
    padding: 0.5rem 0.625rem;
  }
  .nav-item {
    justify-content: start;
    width: 100%;
    color: var(--ink);
  }
</style>
