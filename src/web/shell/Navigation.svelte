<!-- The sidebar. Below 1024 px: a top bar and a bottom tab bar. -->
<script lang="ts">
  import { overview } from '../api/cluster';
  import { triggeredAlerts } from '../api/triggered';
  import Avatar from '../parts/Avatar.svelte';
  import Dialog from '../parts/Dialog.svelte';
  import Icon from '../parts/Icon.svelte';
  import Live from '../parts/Live.svelte';
  import logo from '../style/icon.svg';
  import MyShift from './MyShift.svelte';
  import { screensOf, type Screen } from './screens';
  import { listed, sections, TABS } from './sections';
  import { me, nameOf } from './who.svelte';

  interface Props {
    screen?: Screen;
    onsearch: () => void;
    onhelp: () => void;
    onskip: () => void;
  }
  const { screen, onsearch, onhelp, onskip }: Props = $props();
  let more = $state(false);

  const entries = $derived(
    sections
      .map((section) => ({ ...section, href: screensOf(section.id).find((page) => listed(page) && !page.more)?.path }))
      .filter(({ href }) => href),
  );
  const active = $derived(screen && entries.find(({ id }) => screensOf(id).includes(screen)));
  const triggered = $derived($triggeredAlerts.data?.counts?.triggered);
  const incidents = $derived($overview.data?.open.length);

  function showHelp(): void {
    more = false;
    onhelp();
  }
</script>

{#snippet brand()}<a class="brand" href="/"><img class="logo" src={logo} alt="" />Watchfire</a>{/snippet}

{#snippet item({ id, title, icon, href }: (typeof entries)[number])}
  <a class="nav-item" {href} aria-current={id === active?.id || undefined} onclick={() => (more = false)}>
    <Icon name={icon} />{title}
    {#if id === 'alerts' && triggered}<span class="count fire">
        {triggered} <span class="off">triggered</span>
      </span>{/if}
    {#if id === 'incidents' && incidents}<span class="count">
        {incidents}{$overview.data?.moreOpen ? '+' : ''} <span class="off">open</span>
      </span>{/if}
  </a>
{/snippet}

{#snippet help()}<button class="nav-item" onclick={showHelp}><Icon name="help" />Help</button>{/snippet}

<aside class="sidebar" aria-label="Sidebar">
  <button class="skip" onclick={onskip}>Skip to content</button>
  {@render brand()}
  <button class="find" onclick={onsearch}><Icon name="search" />Search <kbd class="end">Ctrl K</kbd></button>
  <nav class="nav" aria-label="Main">
    {#each entries as entry, i (entry.id)}
      {#if i && entries[i - 1].group !== entry.group}<hr />{/if}
      {@render item(entry)}
    {/each}
    {@render help()}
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
      {@render help()}
    </nav>
  </Dialog>
{/if}
