<!-- A menu that is searched by typing. It takes only its choices; forms/Picker.svelte searches the server instead. -->
<script lang="ts">
  import type { HTMLInputAttributes } from 'svelte/elements';
  import Icon from './Icon.svelte';
  import Popup from './Popup.svelte';

  type Choice = [value: string, label: string];
  let {
    choices,
    value = $bindable(),
    ...attributes
  }: HTMLInputAttributes & { choices: Choice[]; value: string } = $props();
  const id = $props.id(),
    SHOWN = 50;
  let typed = $state<string>(),
    open = $state(false),
    highlighted = $state<string>();

  // "tomas" finds "Tomás".
  const fold = (text: string): string => text.normalize('NFD').replace(/\p{M}/gu, '').toLowerCase();
  const label = $derived(choices.find(([name]) => name === value)?.[1] ?? value);
  const texts = $derived(choices.map((choice) => fold(choice.join(' '))));
  const search = $derived(fold(typed ?? '').trim());
  const isTyped = (choice: Choice): boolean => !!search && choice.some((text) => fold(text) === search);
  const found = $derived.by(() => {
    const words = search.split(/\s+/),
      matching = choices.filter((_, i) => words.every((word) => texts[i].includes(word)));
    return [...new Set([...matching.filter(isTyped), ...matching])];
  });
  const shown = $derived(open ? found.slice(0, SHOWN) : []);
  const active = $derived(
    Math.max(
      shown.findIndex(([name]) => name === highlighted),
      search ? 0 : -1,
    ),
  );
  const activeId = $derived(shown[active] && `${id}-${active}`);
  $effect(() => void document.getElementById(activeId)?.scrollIntoView({ block: 'nearest' }));

  function show(text?: string): void {
    [open, typed, highlighted] = [true, text, text === undefined ? value : undefined];
  }

  function close(choice?: Choice): void {
    if (choice) value = choice[0];
    [open, typed] = [false, undefined];
  }

  // Typing replaces the label instead of adding to it.
  function selectLabel(input: HTMLInputElement): void {
    if (label && !open && document.activeElement === input) input.select();
  }

  // Leaving takes what the text means without doubt.
  function onblur(): void {
    if (typed === '') close(choices.find(([name]) => !name));
    else close(search && found.length === 1 ? found[0] : found.find(isTyped));
  }

  function onkeydown(event: KeyboardEvent): void {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (event.isComposing || !(step || (open && ['Enter', 'Escape'].includes(event.key)))) return;
    event.preventDefault();
    if (!step) close(event.key === 'Enter' ? shown[active] : undefined);
    else if (open) highlighted = shown[active + step]?.[0] ?? highlighted;
    else show();
  }
</script>

<div>
  <input
    {...attributes}
    role="combobox"
    autocomplete="off"
    autocapitalize="off"
    spellcheck="false"
    aria-autocomplete="list"
    aria-expanded={shown.length > 0}
    aria-controls={shown.length ? id : undefined}
    aria-activedescendant={activeId}
    placeholder={label || 'Search'}
    data-exact
    bind:value={() => typed ?? (value && !open ? label : ''), show}
    onfocus={({ currentTarget }) => currentTarget.select()}
    onclick={() => open || show()}
    {onblur}
    {onkeydown}
    {@attach selectLabel}
  />
  <Icon name={open ? 'search' : 'down'} class="dim" />
  {#if open}
    <Popup>
      {#if shown.length}
        <ul {id} role="listbox" aria-label="Options" tabindex="-1">
          {#each shown as choice, i (choice[0])}
            <!-- svelte-ignore a11y_click_events_have_key_events (the input handles the keys) -->
            <li id="{id}-{i}" role="option" aria-selected={i === active} onclick={() => close(choice)}>
              <bdi class="grow">{choice[1]}</bdi>{#if choice[0] === value}<Icon name="check" />{/if}
            </li>
          {/each}
        </ul>
      {/if}
      {#if !found.length}<small role="status">No matches</small>
      {:else if found.length > SHOWN}<small role="status">Type to search all {found.length}</small>{/if}
    </Popup>
  {/if}
</div>

<style>
  div {
    display: flex;
    align-items: center;
  }
  input {
    flex: none;
    width: 100%;
    margin-right: -1.5rem;
    padding-right: 1.75rem;
    text-overflow: ellipsis;
  }
  div > :global(svg) {
    pointer-events: none;
  }
</style>
