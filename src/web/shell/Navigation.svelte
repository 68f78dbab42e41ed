<!-- The sidebar. Below 1024 px: a top bar, the section's tabs and a bottom tab bar. -->
<script lang="ts">
  import { overview } from '../api/cluster';
  import { triggeredAlerts } from '../api/triggered';
  import Avatar from '../parts/Avatar.svelte';
  import Dialog from '../parts/Dialog.svelte';
  import Icon from '../parts/Icon.svelte';
  import Live from '../parts/Live.svelte';
  import logo from '../style/icon.svg';
  import MyShift from './MyShift.svelte';
  import { address } from './router.svelte';
  import { screens, type Screen } from './screens';
  import { permitted, sections, TABS } from './sections';
  import { me, nameOf } from './who.svelte';

  const { screen, onsearch, onskip }: { screen?: Screen; onsearch: () => void; onskip: () => void } = $props();
  let more = $state(false);

  const entries = $derived(
    sections
      .map((section) => ({
        ...section,
        pages: screens.filter((page) => page.section === section.id && page.title && permitted(page)),
      }))
      .filter(({ pages }) => pages.length),
  );
  const active = $derived(entries.find(({ id }) => id === screen?.section));
  const siblings = $derived(active && active.pages.length > 1 ? active.pages : []);
  const current = $derived(
    siblings
      .filter(({ path }) => `${address.path}/`.startsWith(`${path}/`))
      .sort((a, b) => b.path.length - a.path.length)[0],
  );
  // The sidebar's entry already leads to the page with its title.
  const children = $derived(siblings.filter(({ title }) => title !== active?.title));
  const triggered = $derived($triggeredAlerts.data?.counts?.triggered);
  const incidents = $derived($overview.data?.open.length);

  $effect(() => {
    if (!current) return;
    for (const link of document.querySelectorAll(':is(.tabs.section, .subnav) [aria-current]'))
      link.scrollIntoView({ block: 'nearest', inline: 'center' });
  });
</script>

{#snippet brand()}<a class="brand" href="/"><img class="logo" src={logo} alt="" />Watchfire</a>{/snippet}

{#snippet item({ id, title, icon, pages }: (typeof entries)[number])}
  <a class="nav-item" href={pages[0].path} aria-current={id === active?.id || undefined} onclick={() => (more = false)}>
    <Icon name={icon} />{title}
    {#if id === 'alerts' && triggered}<span class="count fire">
        {triggered} <span class="off">triggered</span>
      </span>{/if}
    {#if id === 'incidents' && incidents}<span class="count">
        {incidents}{$overview.data?.moreOpen ? '+' : ''} <span class="off">open</span>
      </span>{/if}
  </a>
{/snippet}

{#snippet links(pages: Screen[], kind?: string)}
  {#each pages as page (page.path)}<a
      class={kind}
      href={page.path}
      aria-current={page === current ? 'page' : undefined}
    >
      {page.title}
    </a>{/each}
{/snippet}

<aside class="sidebar" aria-label="Sidebar">
  <button class="skip" onclick={onskip}>Skip to content</button>
  {@render brand()}
  <button class="find" onclick={onsearch}><Icon name="search" />Search <kbd class="end">Ctrl K</kbd></button>
  <nav class="nav" aria-label="Main">
    {#each entries as entry, i (entry.id)}
      {#if i && entries[i - 1].group !== entry.group}<hr />{/if}
      {@render item(entry)}
      {#if entry === active && children.length}<div class="subnav">{@render links(children)}</div>{/if}
    {/each}
  </nav>
  <footer>
    <MyShift />
    <a class="person" href="/me">
      <Avatar user={me.name} />
      <span class="grow">
        <span class="off">Profile:</span> <b class="two"><bdi>{nameOf(me.name)}</bdi></b><small><Live /></small>
      </span>
    </a>
  </footer>
</aside>

<header class="topbar">
  {@render brand()}
  <small><Live /></small>
  <button class="square plain" aria-label="Search" onclick={onsearch}><Icon name="search" /></button>
  <a class="button square plain" href="/me"><Avatar user={me.name} /><span class="off">Profile</span></a>
</header>
{#if screen?.title && siblings.length}<nav class="tabs section" aria-label="Section">
    {@render links(siblings, 'tab')}
  </nav>{/if}
<nav class="tabbar" aria-label="Main">
  {#each entries.slice(0, TABS) as entry (entry.id)}{@render item(entry)}{/each}
  <button
    class="nav-item"
    aria-current={(active && entries.indexOf(active) >= TABS) || undefined}
    onclick={() => (more = true)}
  >
    <Icon name="menu" />More
  </button>
</nav>
{#if more}
  <Dialog title="More" onclose={() => (more = false)}>
    <nav class="nav" aria-label="More">
      {#each entries.slice(TABS) as entry (entry.id)}{@render item(entry)}{/each}
    </nav>
  </Dialog>
{/if}
