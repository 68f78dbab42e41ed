<!-- A button that opens a list of actions. Without actions it is only its content. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Action } from '../../shell/actions.svelte';

  interface Props {
    label?: string; // if the content does not name the menu
    actions: Action[];
    class?: string;
    children: Snippet;
  }
  const { label, actions, class: look, children }: Props = $props();
  const id = $props.id();
  const reasons = $derived(new Set(actions.flatMap(({ disabled }) => disabled ?? [])));
  let top = $state(0),
    left = $state(0);

  // Runs when the menu has its size.
  function place({ currentTarget: menu }: { currentTarget: HTMLElement }) {
    const button = menu.previousElementSibling!.getBoundingClientRect();
    top = Math.max(0, Math.min(button.bottom + 4, innerHeight - menu.offsetHeight - 8));
    left = Math.max(8, Math.min(button.left, document.documentElement.clientWidth - menu.offsetWidth - 8));
  }
</script>

{#if actions.length}
  <button class={look} aria-label={label} popovertarget={id}>{@render children()}</button>
  <div {id} popover ontoggle={place} style:top="{top}px" style:left="{left}px">
    {#each actions.filter(({ disabled }) => !disabled) as { label, run } (label)}
      <button class="nav-item" popovertarget={id} popovertargetaction="hide" onclick={run}>{label}</button>
    {/each}
    {#each reasons as reason, i (reason)}
      <small id="{id}-{i}">{reason}:</small>
      {#each actions.filter(({ disabled }) => disabled === reason) as { label } (label)}
        <button class="nav-item" disabled aria-describedby="{id}-{i}">{label}</button>
      {/each}
    {/each}
  </div>
{:else}<span class={look}>{@render children()}</span>{/if}

<style>
  div {
    width: max-content;
    max-width: calc(100vw - 1rem);
    max-height: calc(100dvh - 1rem);
    margin: 0;
    padding: var(--s1);
    border: 1px solid var(--line-2);
    border-radius: 0.5rem;
    background: var(--paper);
    box-shadow: var(--float);
  }
  small {
    display: block;
    padding: var(--s2) 0.625rem var(--s1);
  }
  button + small {
    margin-top: var(--s1);
    border-top: 1px solid var(--line);
  }
  .nav-item {
    justify-content: start;
    width: 100%;
    color: var(--ink);
    text-align: left;
    white-space: normal;
  }
</style>
