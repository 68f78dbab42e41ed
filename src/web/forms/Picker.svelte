<!-- A combobox that searches a source and shows the chosen values as tokens. -->
<script lang="ts">
  import type { HTMLInputAttributes } from 'svelte/elements';
  import { explain } from '../api/client';
  import Icon from '../parts/Icon.svelte';
  import Popup from '../parts/Popup.svelte';
  import { matches, PageCache } from './pages';
  import type { Option, Source } from './sources';

  interface Props extends Omit<HTMLInputAttributes, 'onchange'> {
    source?: Source;
    values: string[];
    onchange: (values: string[]) => void;
    pinned?: Option; // comes first until something is typed
    many?: boolean;
    free?: boolean; // Enter adds the typed text instead of the first match
  }
  const {
    source,
    values,
    onchange,
    pinned,
    many = false,
    free = false,
    required,
    placeholder,
    ...attributes
  }: Props = $props();
  const id = $props.id(),
    SHOWN = 8,
    TOKENS = 40;
  let text = $state(''),
    open = $state(false),
    active = $state(-1),
    note = $state('');
  let options = $state.raw<Option[]>([]);
  let cache: PageCache<Option> | undefined,
    searching = Promise.resolve();
  let filter = $state('');
  const chosen = $derived(new Set(values)),
    crowded = $derived(values.length > TOKENS);
  const tokens = $derived(
    values
      .map((name, i) => ({ i, name, label: source?.label?.(name) ?? name }))
      .filter(({ name, label }) => !crowded || matches(`${name} ${label}`, filter)),
  );
  let tokenLimit = $state(TOKENS);
  const expanded = $derived(open && options.length > 0);
  const isTyped = ({ name, displayName }: Option) =>
    [name, displayName].some((one) => one && one.toLowerCase() === text.trim().toLowerCase());

  $effect(() => void document.getElementById(`${id}-${active}`)?.scrollIntoView({ block: 'nearest' }));

  // An ID is shown if it tells namesakes apart, or is what the search has found.
  const needsId = (shown: string) =>
    !matches(shown, text.trim()) || options.filter(({ displayName }) => displayName === shown).length > 1;

  async function load({ page, plural }: Source) {
    const pages = (cache ??= new PageCache(page)),
      search = text.trim();
    const found = await pages.find(
      ({ name, displayName }) => !chosen.has(name) && matches(`${name} ${displayName ?? ''}`, search),
      SHOWN,
      { search },
    );
    // An exact match must be reachable however many other names contain it.
    const exact =
      search && found.more
        ? (await pages.find(isTyped, 1, { search: `"${search}"` })).items
        : found.items.filter(isTyped);
    const top = pinned && !search && !chosen.has(pinned.name) ? [pinned] : [];
    options = [...new Map([...top, ...exact, ...found.items].map((option) => [option.name, option])).values()];
    active = text && !free ? 0 : -1;
    if (found.more) note = 'Type to find more';
    else note = options.length || free ? '' : `No matching ${plural}`;
  }

  function search() {
    open = true;
    searching = searching.then(() => source && load(source)).catch((error) => void (note = explain(error)));
  }

  function add(name: string) {
    if (name && !values.includes(name)) onchange(many ? [...values, name] : [name]);
    text = '';
    open = false;
    active = -1;
  }

  // Typed text is kept when the focus leaves. The server reports a name that does not exist.
  function onblur() {
    if (document.hasFocus()) add(options.find(isTyped)?.name ?? text.trim());
    cache = undefined;
  }

  async function onkeydown(event: KeyboardEvent) {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    const enters = event.key === 'Enter' && (text || (expanded && active >= 0));
    if (event.isComposing || !(step || enters || (event.key === 'Escape' && open))) return;
    event.preventDefault();
    if (step && expanded) active = Math.min(Math.max(active + step, 0), options.length - 1);
    else if (step) search();
    else if (!enters) open = false;
    else {
      await searching;
      add((open && options[active]?.name) || text.trim());
    }
  }
</script>

{#if crowded}
  <div class="row wrap">
    <span class="search grow">
      <Icon name="search" />
      <input
        type="search"
        aria-label="Filter the selection"
        placeholder="Filter {values.length} selected"
        bind:value={filter}
        onkeydown={(event) => event.key === 'Enter' && event.preventDefault()}
      />
    </span>
    {#if tokens.length > tokenLimit}<button type="button" onclick={() => (tokenLimit = Infinity)}>
        Show all {tokens.length}
      </button>{/if}
  </div>
{/if}
<!-- The last tokens are shown, so that a new token is visible. A read-only form has no working filter, and shows all. -->
<div class="tokens" {@attach (box) => void (box.closest('fieldset:disabled') && (tokenLimit = Infinity))}>
  {#each tokens.slice(-tokenLimit) as { i, label } (i)}
    <span class="token">
      <bdi>{label}</bdi>
      <button
        type="button"
        class="square plain"
        aria-label="Remove {label}"
        onclick={() => onchange(values.filter((_, k) => k !== i))}
      >
        <Icon name="x" />
      </button>
    </span>
  {/each}
  <input
    {...attributes}
    required={required && !values.length}
    autocomplete="off"
    autocapitalize="off"
    bind:value={text}
    placeholder={values.length && !many
      ? ''
      : (placeholder ?? (source ? `Search ${source.plural}` : 'Type and press Enter'))}
    role={source && 'combobox'}
    aria-expanded={source && expanded}
    aria-controls={expanded ? id : undefined}
    aria-activedescendant={expanded && active >= 0 ? `${id}-${active}` : undefined}
    onclick={search}
    oninput={search}
    {onblur}
    {onkeydown}
  />
  {#if expanded || (open && note)}
    <Popup>
      {#if expanded}
        <ul {id} role="listbox" aria-label={source?.plural} tabindex="-1">
          {#each options as { name, displayName, note }, i (name)}
            <!-- svelte-ignore a11y_click_events_have_key_events (the input handles the keys) -->
            <li id="{id}-{i}" role="option" aria-selected={i === active} onclick={() => add(name)}>
              <bdi>{displayName || name}</bdi><small>{note ?? (displayName && needsId(displayName) ? name : '')}</small>
            </li>
          {/each}
        </ul>
      {/if}
      {#if note}<small role="status">{note}</small>{/if}
    </Popup>
  {/if}
</div>

<style>
  .tokens {
    position: relative;
    padding-block: 0.125rem;
  }
  .tokens:has(:global([aria-invalid='true'])) {
    border-color: var(--warn);
    box-shadow: 0 0 0 1px var(--warn);
  }
  .token {
    min-height: 1.75rem;
    overflow-wrap: anywhere;
  }
  .token:has(:disabled) {
    padding-right: 0.5rem;
  }
  input {
    padding-left: 0.375rem;
    box-shadow: none;
  }
  input:disabled::placeholder {
    color: transparent;
  }
</style>
