<!-- The tabs of the current sidebar entry, with the menu "More". -->
<script lang="ts">
  import { query } from '../api/live';
  import { keep, recall } from '../api/store';
  import Icon from '../parts/Icon.svelte';
  import { screensOf, type Screen } from './screens';
  import { listed, sections } from './sections';

  const { screen }: { screen: Screen } = $props();
  const siblings = $derived(sections.map(({ id }) => screensOf(id)).find((all) => all.includes(screen)) ?? []);
  const current = $derived(siblings.find(({ path }) => path === screen.under) ?? screen);
  const pages = $derived(siblings.filter((page) => page === current || listed(page)));

  // By path. The browser remembers it, so that the tabs do not move after each load.
  const used = $state(recall<Record<string, boolean>>('used', {}));
  $effect(() => keep('used', used));
  const optional = $derived(pages.flatMap(({ more, path }) => (more === 'unused' ? path : [])).join());
  const usageOf = (paths: string[]) =>
    query(
      async () => (await import('./usage')).readUsage(paths),
      () => false,
    );
  const usage = $derived(optional ? usageOf(optional.split(',')) : undefined);
  const checking = $derived(!!usage && !$usage?.data && !$usage?.error);
  $effect(() => void Object.assign(used, $usage?.data));

  const tabOf = ({ tab, title }: Screen): string | undefined => tab ?? title;
  const shown = $derived(pages.filter((page) => page === current || !page.more || used[page.path]));
  const tabs = $derived(shown.filter((page, i) => !i || tabOf(page) !== tabOf(shown[i - 1])));
  const views = $derived(shown.filter((page) => tabOf(page) === tabOf(current)));
  const others = $derived(pages.filter((page) => !shown.includes(page)));

  let menu = $state<HTMLElement>(),
    button = $state.raw<DOMRect>();

  // On a phone, the tabs scroll sideways. This runs again when further tabs appear.
  function reveal(tab: HTMLElement): void {
    if (tabs.length < 2) return;
    tab.parentElement!.scrollLeft = tab.offsetLeft + (tab.offsetWidth - tab.parentElement!.offsetWidth) / 2;
  }
</script>

{#if pages.length > 1}
  <nav aria-label="Section" aria-busy={checking}>
    <div class="bar">
      <div class="tabs">
        {#each tabs as page (tabOf(page))}
          {const here = $derived(views.includes(page))}
          <a class="tab" href={page.path} aria-current={here || undefined} {@attach here && reveal}>{tabOf(page)}</a>
        {/each}
      </div>
      {#if others.length}
        <button
          class="tab plain"
          popovertarget="more-tabs"
          onclick={({ currentTarget }) => (button = currentTarget.getBoundingClientRect())}
        >
          More<span class="off">tabs</span><Icon name="down" />
        </button>
        <div
          id="more-tabs"
          class="card"
          popover
          bind:this={menu}
          style:top="{button?.bottom}px"
          style:left="min({button?.left}px, 100% - 13.5rem)"
        >
          {#each others as { path, title } (path)}
            <a class="nav-item" href={path} onclick={() => menu?.hidePopover()}>{title}</a>
          {/each}
        </div>
      {/if}
    </div>
    {#if views.length > 1}
      <div class="views actions">
        {#each views as page (page.path)}
          <a class="button compact plain" href={page.path} aria-current={page === current ? 'page' : undefined}>
            {page.label ?? page.title}
          </a>
        {/each}
      </div>
    {/if}
  </nav>
{/if}

<style>
  .bar,
  .views {
    padding-inline: calc(var(--gutter) + max(0rem, 50% - 42rem));
  }
  .bar {
    display: flex;
    gap: 1.5rem;
    background: var(--paper);
    box-shadow: inset 0 -1px var(--line);
  }
  .tab {
    min-height: 3rem;
    padding: 0;
    border: 0;
    font-weight: 500;
  }
  .tab:hover,
  .nav-item {
    color: var(--ink);
  }
  [popover] {
    width: 13rem;
    margin: 0;
    padding: 0.25rem;
    box-shadow: var(--float);
  }
  .views {
    gap: 0.25rem;
    margin: 1rem 0 -0.25rem;
  }
  .views [aria-current] {
    background: var(--line);
    color: var(--ink);
  }
  @media (max-width: 47.99rem) {
    .tabs {
      mask: linear-gradient(90deg, transparent, #000 1rem calc(100% - 1rem), transparent);
    }
    .tab {
      font-size: var(--small);
    }
  }
</style>
