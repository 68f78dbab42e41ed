<!-- Ctrl K: everything that can be done here, with its line for the terminal, and a search of the record. -->
<script lang="ts">
  import { overview } from '../api/cluster';
  import { isRefusal } from '../api/errors';
  import { numberOf, roomOf } from '../api/incident';
  import { actions, type Action } from './actions.svelte';
  import { documents } from './documents';
  import type { Hit } from './find';
  import { otherName } from './otherNames';
  import { go } from './router.svelte';

  let { onclose }: { onclose: () => void } = $props();
  const sources = import('./find').then(
    ({ finders }) => finders(),
    (error) => [() => Promise.reject(error)],
  );
  let dialog: HTMLDialogElement;
  let typed = $state('');
  let at = $state(0);
  let hits = $state<Hit[][]>([]),
    searching = $state(false),
    incomplete = $state(false);
  const words = $derived(
    typed
      .toLowerCase()
      .replace(/^watchfire /, '')
      .split(' ')
      .filter(Boolean),
  );

  const toRoom = (id: string, label: string, cli = `brief ${numberOf(id)}`): Action => ({
    label,
    cli,
    run: () => go(roomOf(id)),
  });

  const guides = documents.map(({ title, href }): Action => ({
    label: `Help: ${title}`,
    run: () => window.open(href),
  }));

  const found = $derived.by((): (Action & { kind?: string })[] => {
    const open = ($overview.data?.open ?? []).map(({ incident }) =>
      toRoom(incident!.id, `${incident!.id} ${incident!.title}`),
    );
    const list = [...actions(), ...open, ...guides].filter(({ label, cli }) =>
      words.every((word) => `${label} ${cli ?? ''}`.toLowerCase().includes(word)),
    );
    const [, kind, number] = /^(inc|alt)?-?(\d+)$/i.exec(typed.trim()) ?? [];
    if (number && kind?.toLowerCase() !== 'inc')
      list.unshift({ label: `Open ALT-${number}`, cli: `alert show ${number}`, run: () => go(`/alerts/${number}`) });
    if (number && kind?.toLowerCase() !== 'alt') list.unshift(toRoom(number, `Open INC-${number}`));
    const others = hits.flat().filter((hit) => !list.some(({ label }) => label === hit.label));
    const related = actions()
      .filter((action) => !list.some(({ label }) => label === action.label))
      .map((action) => ({ ...action, kind: otherName(action.place ?? '', words) }))
      .filter((action) => action.kind);
    return [...list, ...related, ...others.map(({ label, kind, href }) => ({ label, kind, run: () => go(href) }))];
  });

  $effect(() => dialog.showModal());
  $effect(() => void document.getElementById(`choice-${at}`)?.scrollIntoView({ block: 'nearest' }));
  $effect(() => {
    const query = words.join(' '),
      over = new AbortController();
    // One source may fail, or refuse half a word, without hiding the others.
    async function search() {
      const outcomes = await Promise.allSettled(
        (await sources).map(async (find, i) => {
          const results = await find(query);
          if (!over.signal.aborted) hits[i] = results;
        }),
      );
      if (over.signal.aborted) return;
      searching = false;
      incomplete = outcomes.some((outcome) => outcome.status === 'rejected' && !isRefusal(outcome.reason));
    }
    const timer = query.length > 1 ? setTimeout(search, 150) : undefined;
    searching = !!timer;
    incomplete = false;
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

<dialog bind:this={dialog} {onclose} closedby="any" aria-label="Search">
  <header>
    <input
      bind:value={typed}
      {onkeydown}
      placeholder="Search alerts, incidents, people, schedules, services and more"
      aria-label="Search"
      role="combobox"
      aria-expanded={found.length > 0}
      aria-controls="choices"
      aria-activedescendant={found[at] && `choice-${at}`}
      autocomplete="off"
      autocapitalize="off"
      spellcheck="false"
    />
    <button class="plain" onclick={() => dialog.close()}>Close</button>
  </header>
  <div id="choices" role="listbox" aria-label="Choices" hidden={!found.length}>
    {#each found as action, i (i)}
      <button id="choice-{i}" role="option" aria-selected={i === at} tabindex="-1" onclick={() => choose(action)}>
        <bdi>{action.label}</bdi>
        {#if action.cli}<code data-technical>watchfire {action.cli}</code>{:else if action.kind}<small>
            {action.kind}
          </small>{/if}
        {#if action.key}<kbd>{action.key}</kbd>{/if}
      </button>
    {/each}
  </div>
  {#if incomplete}<p class="warn" role="status">Some results could not be loaded. Type again to retry.</p>
  {:else if !found.length}<p class="dim" role="status">{searching ? 'Searching…' : 'No results.'}</p>{/if}
</dialog>

<style>
  dialog {
    width: 48rem;
    margin-top: 12dvh;
    padding: 0;
    overflow: hidden;
  }
  header {
    display: flex;
    align-items: center;
    padding: 0 var(--s2) 0 0;
    border-bottom: 1px solid var(--line);
  }
  input {
    flex: 1;
    min-width: 0;
    padding: var(--s3) var(--s4);
    border: 0;
    outline: 0;
    background: none;
    font-size: var(--lead);
  }
  #choices {
    max-height: 60dvh;
    padding: var(--s2);
    overflow: auto;
  }
  #choices button {
    display: grid;
    grid-template-columns: minmax(0, 1fr) 17rem 2.5rem;
    width: 100%;
    padding: var(--s1) var(--s2);
    border: 0;
    box-shadow: none;
    font-weight: 400;
    text-align: left;
  }
  #choices button:hover {
    background: var(--wash);
  }
  #choices [aria-selected='true'] {
    background: var(--you-wash);
    font-weight: 600;
  }
  bdi,
  code {
    overflow: hidden;
    text-overflow: ellipsis;
    line-height: 1.5;
  }
  code {
    color: var(--ink-2);
  }
  kbd {
    grid-column: 3;
    justify-self: end;
  }
  p {
    padding: var(--s4);
  }
  @media (max-width: 47.99rem) {
    dialog {
      margin: 0 0 auto;
      border-width: 0 0 1px;
    }
    #choices button {
      grid-template-columns: minmax(0, 1fr);
      gap: 0;
    }
  }
</style>
