<!-- The alert list. Its search, filters and open panel are kept in the URL. -->
<script lang="ts">
  import { SvelteSet } from 'svelte/reactivity';
  import { AlertState } from '$proto/alert_pb';
  import { ALONE_MS } from '../api/alert';
  import { explain } from '../api/client';
  import { link, noAlertsText } from '../api/link';
  import { query, type Answer } from '../api/live';
  import { count, word } from '../api/words';
  import Empty from '../parts/Empty.svelte';
  import Icon from '../parts/Icon.svelte';
  import NoneInMyTeams from '../parts/NoneInMyTeams.svelte';
  import PageHead from '../parts/PageHead.svelte';
  import Problem from '../parts/Problem.svelte';
  import { Sending } from '../parts/sending.svelte';
  import TeamFilter from '../parts/TeamFilter.svelte';
  import { param } from '../shell/router.svelte';
  import { myTeams } from '../shell/teams.svelte';
  import { me } from '../shell/who.svelte';
  import { concernsAlerts } from './alerts/alerts';
  import BulkBar from './alerts/BulkBar.svelte';
  import { shownCounts } from './alerts/counts';
  import Filters from './alerts/Filters.svelte';
  import type { Row } from './alerts/folding';
  import PagingElsewhere from './alerts/PagingElsewhere.svelte';
  import {
    clearFilters,
    currentFilter,
    idsOf,
    idsOfRow,
    isFiltered,
    linkWith,
    search,
    type Filter,
    type Results,
  } from './alerts/search';
  import Table from './alerts/Table.svelte';

  const TYPING_MS = 100; // the least time between two searches
  const panel = param('alert'),
    tab = param('state');
  const filterText = $derived(JSON.stringify(currentFilter())); // opening the panel must not restart the search
  const filter = $derived(JSON.parse(filterText) as Filter);
  const selected = new SvelteSet<string>();
  const selecting = new Sending();
  let answer = $state.raw<Answer<Results>>({});
  let pages = $state(1),
    loading = $state(true),
    creating = $state(false);
  let reload = () => {},
    searchedAt = 0;

  $effect(() => {
    const wanted = filter;
    const results = query(() => search(wanted, pages), concernsAlerts, ALONE_MS);
    let unsubscribe = () => {};
    const timer = setTimeout(
      () => {
        searchedAt = performance.now();
        unsubscribe = results.subscribe((latest) => {
          loading = !latest.data && !latest.error;
          if (!loading) answer = latest;
        });
      },
      searchedAt + TYPING_MS - performance.now(),
    );
    ({ reload } = results);
    loading = true;
    pages = 1;
    return () => {
      clearTimeout(timer);
      unsubscribe();
      selected.clear();
    };
  });

  const { unfiltered, otherCategory } = $derived(answer.data?.counts ?? { unfiltered: 0, otherCategory: 0 });
  const { open, triggered, acknowledged, waiting, silenced } = $derived(shownCounts(answer.data?.counts));
  const tabs = $derived([
    ['', 'Open', open],
    ['triggered', 'Triggered', triggered],
    ['acknowledged', 'Acknowledged', acknowledged],
    ['waiting', 'Waiting', waiting],
    ['silenced', 'Silenced', silenced],
    ['resolved', 'Resolved', 0],
  ] as const);
  const total = $derived(answer.data?.selectable ?? 0);
  const resolved = $derived(filter.state === AlertState.RESOLVED);
  const selectable = $derived(me.responds && !resolved);

  // The ids are fixed now, so an alert that triggers later is not resolved unseen.
  const selectAll = () =>
    selecting.run(async () => {
      const asked = filter;
      const ids = await idsOf(asked);
      if (asked === filter) for (const id of ids) selected.add(id);
    });

  // Changes apply in the order of the clicks, although a row of similar alerts must first ask for their ids.
  let changing = Promise.resolve(),
    changeError = $state('');
  function change(how: 'add' | 'delete', rows: Row[]) {
    const asked = filter;
    changeError = '';
    return (changing = changing
      .then(async () => {
        const ids = await Promise.all(rows.map((row) => idsOfRow(asked, row)));
        if (asked === filter) for (const id of ids.flat()) selected[how](id);
      })
      .catch((error) => void (changeError = explain(error))));
  }

  const acknowledging = { idsOf: (row: Row) => idsOfRow(filter, row), reload: () => reload() };

  function footerText({ rows, total, problems }: Results) {
    if (resolved) return count(rows.length, 'resolved alert');
    if (problems === total) return `${rows.length} of ${count(total, 'alert')}`;
    return `${rows.length < problems ? `${rows.length} of ` : ''}${count(problems, 'problem')}, ${count(total, 'alert')}`;
  }

  function showMore() {
    pages++;
    reload();
  }

  function closePanel() {
    document.querySelector<HTMLElement>('tr[aria-current] a')?.focus();
    panel.value = '';
  }
</script>

<main>
  <div class={{ split: panel.value }}>
    <div class="page">
      <PageHead
        title="Alerts"
        text={myTeams.on && !filter.teams.length && !filter.team
          ? '“My teams” does not apply to a chosen service or incident.'
          : ''}
      >
        <TeamFilter />
        {#if me.responds}<button onclick={() => (creating = true)}><Icon name="plus" />Create alert</button>{/if}
      </PageHead>
      {#if filter.sameAs}
        <div class="row wrap">
          <a class="button" href={linkWith({ same: '', 'same-state': '', alert: '' })}>
            <Icon name="left" />Back to the list
          </a>
          <h2>
            {waiting && waiting === open
              ? 'Waiting alerts'
              : filter.state
                ? `${word(AlertState[filter.state])} alerts`
                : 'Alerts'} like {filter.sameAs}
          </h2>
        </div>
      {:else}
        <nav class="tabs" aria-label="Alert status">
          {#each tabs as [state, title, n] (state)}
            <a class="tab" href={linkWith({ state })} aria-current={tab.value === state ? 'page' : undefined}>
              {title}{#if n}<span class={['count', { fire: state === 'triggered' }]}>{n}</span>{/if}
            </a>
          {/each}
        </nav>
      {/if}
      <Filters />
      <Problem text={answer.error || selecting.error || changeError} />
      {#if filter.teams.length}<PagingElsewhere teams={myTeams.filter} />{/if}
      {#if answer.data}
        {const { rows, requests, folded, more, incomplete } = $derived(answer.data)}
        <div class="card" aria-busy={loading}>
          {#if rows.length}
            {#if selectable}<header class="narrow">
                <button class="link" onclick={selectAll}>Select all {total}</button>
              </header>{/if}
            <Table
              {rows}
              {folded}
              acknowledging={me.responds ? acknowledging : undefined}
              selection={selectable ? { selected, total, selectAll, change } : undefined}
              current={panel.value}
              href={(alert) => linkWith({ alert })}
              listHref={(params) => linkWith({ ...params, alert: '' })}
            />
          {:else if filter.teams.length && !isFiltered()}
            <NoneInMyTeams plural="open alerts" />
          {:else if isFiltered()}
            <Empty
              of={answer}
              title="No alerts match{filter.teams.length ? ' in your teams' : ''}"
              text={unfiltered > otherCategory
                ? `Your search and filters hide ${count(unfiltered - otherCategory, 'open alert')}.`
                : 'No alert is open.'}
            >
              <button onclick={clearFilters}>Clear search and filters</button>
            </Empty>
          {:else}
            <Empty
              of={answer}
              title={noAlertsText($link, 'No open alerts')}
              text="Alerts from your integrations, probes and heartbeats appear here."
            >
              <a class="button" href="/integrations">View integrations</a>
            </Empty>
          {/if}
          {#if rows.length || more || incomplete}
            <footer>
              <span role="status">{footerText(answer.data)}</span>
              {#if incomplete}<span class="warn">
                  Older alerts were not searched. Choose a service to narrow the search.
                </span>{/if}
              {#if more}<button class="compact end" onclick={showMore}>Show more</button>{/if}
            </footer>
          {/if}
        </div>
        {#if requests.length}
          <section class="card" aria-label="Requests and tests">
            <header><h2>Requests and tests</h2></header>
            <Table
              rows={requests.map((alert) => ({ alert, identical: 0 }))}
              current={panel.value}
              href={(alert) => linkWith({ alert })}
            />
          </section>
        {/if}
      {/if}
      {#if selectable}<BulkBar
          {selected}
          {total}
          {selectAll}
          list={answer.data?.rows.map(({ alert }) => alert) ?? []}
          settled={() => changing}
          ondone={() => reload()}
        />{/if}
    </div>
    {#if panel.value}
      <section class="panel" aria-label="Alert details">
        {#await import('./alerts/Detail.svelte') then { default: Detail }}
          {#key panel.value}<Detail name={panel.value} onclose={closePanel} shortcuts={!selected.size} />{/key}
        {:catch}
          <p>
            The alert could not be loaded. <a href="/alerts/{encodeURIComponent(panel.value)}" target="_self">Reload</a>
          </p>
        {/await}
      </section>
    {/if}
  </div>
</main>

{#if creating}
  {#await import('./alerts/CreateAlert.svelte') then { default: CreateAlert }}<CreateAlert
      onclose={() => (creating = false)}
    />{/await}
{/if}

<style>
  .page {
    gap: 1rem;
  }
  .split {
    display: grid;
    grid-template-columns: minmax(0, 1fr) 25rem;
    flex: 1;
  }
  .panel {
    position: sticky;
    top: 0;
    height: 100dvh;
    overflow: auto;
    border-left: 1px solid var(--line);
    background: var(--paper);
  }
  .panel > :global(:not(dialog)) {
    padding: 1rem var(--pad);
  }
  .panel > :global(* + :not(dialog)) {
    border-top: 1px solid var(--line);
  }
  @media (min-width: 85rem) {
    .split .page {
      padding-right: 1.5rem;
      padding-bottom: 1rem;
    }
    .split:has(:global(tbody :checked)) .panel :global(.go) {
      border-color: var(--line-2);
      background: var(--paper);
      color: var(--ink);
    }
  }
  @media (max-width: 84.99rem) {
    .split {
      display: block;
    }
    .panel {
      position: fixed;
      inset: 0 0 0 auto;
      z-index: 8;
      width: min(100%, 28rem);
      box-shadow: var(--float);
    }
  }
  .card > header.narrow {
    min-height: var(--touch);
    font-size: var(--small);
  }
  @media (max-width: 47.99rem) {
    .page {
      gap: 0.75rem;
      padding-bottom: 5rem;
    }
    .panel {
      padding-bottom: 4.5rem;
    }
    .panel :global(.respond) {
      position: fixed;
      inset: auto 0 0 auto;
      width: min(100%, 28rem);
      padding: 0.75rem;
      border-top: 1px solid var(--line-2);
      background: var(--paper);
    }
  }
</style>
