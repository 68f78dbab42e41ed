<!-- A searchable, paged table that follows the cluster's events. The search is kept in the URL. -->
<script lang="ts" generics="T">
  import type { Snippet } from 'svelte';
  import type { Event } from '$proto/log_pb';
  import { query } from '../api/live';
  import Icon from '../parts/Icon.svelte';
  import NoneInMyTeams from '../parts/NoneInMyTeams.svelte';
  import Problem from '../parts/Problem.svelte';
  import { offer } from '../shell/actions.svelte';
  import { pendingNames } from '../shell/names.svelte';
  import { setParams } from '../shell/router.svelte';
  import { matches, PageCache, type FetchPage } from './pages';
  import type { Column } from './resource';
  import Table, { searchTextOf } from './Table.svelte';

  interface Props {
    plural: string;
    page: FetchPage<T>;
    columns: Column<T>[];
    concerns: (event: Event) => boolean;
    everyMs?: number;
    order?: (a: T, b: T) => number;
    filtered?: boolean; // by "My teams"
    empty: Snippet; // a sentence and a button
  }
  const { plural, page, columns, concerns, everyMs, order, filtered, empty }: Props = $props();
  const ROWS = 50;
  let search = $state(new URLSearchParams(location.search).get('q') ?? '');
  let limit = ROWS,
    cache: PageCache<T> | undefined,
    reuse = false;

  async function read() {
    if (!reuse || !cache) cache = new PageCache(page);
    reuse = false;
    const pages = cache,
      text = search;
    const onServer = !!text && !order && (await pages.searchesOnServer()); // an ordered list is loaded whole anyway
    const wanted = (item: T) => !text || onServer || matches(searchTextOf(columns, item), text);
    const run = () => pages.find(wanted, limit, { order, search: onServer ? text : '' });
    let result = await run();
    // The search reads the names of related resources, which may have had to be fetched.
    if (text && pendingNames()) result = await pendingNames()!.then(run);
    return { ...result, onServer };
  }

  function invalidates(event: Event) {
    if (concerns(event)) cache = undefined;
    return !cache;
  }

  // svelte-ignore state_referenced_locally
  const found = query(read, invalidates, everyMs, ({ searched }) => searched);

  let input = $state<HTMLInputElement>();
  offer(() => [!!input && { label: `Search ${plural}`, key: '/', run: () => input?.focus() }]);

  function show(rows: number) {
    limit = rows;
    reuse = true;
    found.reload();
  }

  function find(text: string) {
    setParams({ q: text });
    search = text;
    show(ROWS);
  }
</script>

<Problem text={$found.error} />
{#if $found.data?.searched === 0 && !$found.data.onServer && filtered}
  <div class="card"><NoneInMyTeams {plural} /></div>
{:else if $found.data?.searched === 0 && !$found.data.onServer}
  <div class="card empty">
    <h2>No {plural} yet</h2>
    {@render empty()}
  </div>
{:else if $found.data}
  {const { items, more, searched } = $derived($found.data)}
  <div class="toolbar" role="search">
    <label class="search">
      <Icon name="search" /><input
        type="search"
        placeholder="Search {plural}"
        aria-label="Search {plural}"
        bind:this={input}
        bind:value={() => search, find}
      />
    </label>
  </div>
  <div class="card">
    {#if items.length}<Table {items} {columns} />
    {:else}
      <div class="empty">
        <h2>No matching {plural}{filtered ? ' in your teams' : ''}</h2>
        <p>{searched || 'All are'} hidden by the search.</p>
        <button onclick={() => find('')}>Clear search</button>
      </div>
    {/if}
    {#if more}<footer>
        <span class="grow">Showing the first {items.length}</span><button
          class="compact"
          onclick={() => show(limit + ROWS)}
        >
          Show more
        </button>
      </footer>{/if}
  </div>
{/if}

<style>
  .empty :global(dialog) {
    text-align: left;
  }
</style>
