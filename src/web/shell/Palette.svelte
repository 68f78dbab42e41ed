<!-- Ctrl K: everything that can be done here, with its line for the terminal, and a search of the record. -->
<script lang="ts">
  import type { SearchHit } from '$proto/log_pb';
  import { overview } from '../api/cluster';
  import { numberOf, roomOf } from '../api/incident';
  import { log } from '../api/live';
  import { actions, type Action } from './actions.svelte';
  import { go } from './router.svelte';

  let { onclose }: { onclose: () => void } = $props();
  const placesFirst = matchMedia('(max-width: 47.99rem)').matches; // there this is the menu
  let dialog: HTMLDialogElement;
  let typed = $state('');
  let at = $state(0);
  let hits = $state.raw<SearchHit[]>([]);
  const words = $derived(typed.toLowerCase().replace(/^watchfire /, '').split(' ').filter(Boolean));

  const toRoom = (id: string, label: string, cli = `brief ${numberOf(id)}`): Action => ({ label, cli, run: () => go(roomOf(id)) });

  const found = $derived.by(() => {
    const open = ($overview.data?.open ?? []).map(({ incident }) => toRoom(incident!.id, `${incident!.id} ${incident!.title}`));
    const offered = placesFirst ? actions().sort((a, b) => +!!b.place - +!!a.place) : actions();
    const list = [...offered, ...open].filter(({ label, cli }) => words.every((word) => `${label} ${cli ?? ''}`.toLowerCase().includes(word)));
    const [, kind, number] = /^(inc|alt)?-?(\d+)$/i.exec(typed.trim()) ?? [];
    if (number && kind?.toLowerCase() !== 'inc') list.unshift({ label: `Open ALT-${number}`, cli: `alert show ${number}`, run: () => go(`/alerts/${number}`) });
    if (number && kind?.toLowerCase() !== 'alt') list.unshift(toRoom(number, `Open INC-${number}`));
    return [...list, ...hits.map(({ event, snippet }) => toRoom(event!.incidentId, `${event!.incidentId}: ${snippet}`, `log search ${words.join(' ')}`))];
  });

  $effect(() => {
    dialog.showModal();
    if (matchMedia('(pointer: coarse)').matches) dialog.querySelector('button')!.focus(); // a keyboard would hide the menu
  });
  $effect(() => void document.getElementById(`choice-${at}`)?.scrollIntoView({ block: 'nearest' }));
  $effect(() => {
    const query = words.join(' '), over = new AbortController();
    const search = () => log.searchEvents({ query: `${query}*`, pageSize: 8 }, { signal: over.signal })
      .then((answer) => (hits = answer.hits.filter(({ event }) => event?.incidentId)), () => {}); // half a word may be no query
    const timer = query.length > 2 ? setTimeout(search, 200) : undefined;
    hits = [];
    at = 0;
    return () => {
      clearTimeout(timer);
      over.abort();
    };
  });

  function choose(action?: Action) {
    if (!action) return;
    dialog.close();
    onclose();
    action.run();
  }

  function onkeydown(event: KeyboardEvent) {
    const by = { ArrowDown: 1, ArrowUp: found.length - 1 }[event.key];
    if (event.key === 'Enter') choose(found[at]);
    else if (by && found.length) at = (at + by) % found.length;
    else return;
    event.preventDefault();
  }
</script>

<dialog bind:this={dialog} {onclose} closedby="any" aria-label="Find or run">
  <header>
    <input bind:value={typed} {onkeydown} placeholder="Find or run" aria-label="Find or run" role="combobox" aria-expanded={found.length > 0}
      aria-controls="choices" aria-activedescendant={found[at] && `choice-${at}`} autocomplete="off" autocapitalize="off" spellcheck="false">
    <button class="plain" onclick={() => dialog.close()}>Close</button>
  </header>
  <div id="choices" role="listbox" aria-label="Choices" hidden={!found.length}>
    {#each found as action, i (i)}
      <button id="choice-{i}" role="option" aria-selected={i === at} tabindex="-1" onclick={() => choose(action)}>
        <bdi>{action.label}</bdi>
        {#if action.cli}<code>watchfire {action.cli}</code>{/if}
        {#if action.key}<kbd>{action.key}</kbd>{/if}
      </button>
    {/each}
  </div>
  {#if !found.length}<p class="dim" role="status">Nothing here has these words.</p>{/if}
</dialog>

<style>
  dialog { width: 48rem; padding: 0; overflow: hidden; }
  header { display: flex; align-items: center; padding-right: var(--s2); border-bottom: 1px solid var(--line); }
  input { flex: 1; min-width: 0; padding: var(--s3) var(--s4); border: 0; outline: 0; background: none; font-size: var(--lead); }
  #choices { max-height: 60dvh; padding: var(--s2); overflow: auto; }
  #choices button { display: grid; grid-template-columns: minmax(0, 1fr) 23rem 2.5rem; width: 100%; padding: var(--s1) var(--s2); border: 0; font-weight: 400; text-align: left; }
  #choices button:hover { background: var(--wash); }
  #choices [aria-selected="true"] { background: var(--you-wash); font-weight: 600; }
  bdi, code { overflow: hidden; text-overflow: ellipsis; line-height: 1.5; }
  code { color: var(--ink-2); }
  kbd { grid-column: 3; justify-self: end; }
  p { padding: var(--s4); }
  @media (max-width: 47.99rem) {
    dialog { margin: 0 0 auto; border-width: 0 0 1px; }
    #choices button { grid-template-columns: minmax(0, 1fr); gap: 0; }
  }
</style>
