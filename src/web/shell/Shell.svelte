<!-- What is around every screen: the bar, the state of the connection, the keys. -->
<script lang="ts">
  import type { Component } from 'svelte';
  import { link } from '../api/link';
  import { now, utc } from '../api/time';
  import Live from '../parts/Live.svelte';
  import { keys, offer, press } from './actions.svelte';
  import Offer from './Offer.svelte';
  import Paged from './Paged.svelte';
  import { address, go } from './router.svelte';
  import { screenAt, screens } from './screens';
  import { me, nameOf } from './who.svelte';

  const here = $derived(screenAt(address.path));
  const section = $derived('/' + address.path.split('/')[1]);
  const asOf = $derived($link.asOf ? `, as of ${utc($link.asOf, true)} UTC` : '');

  // Without a connection they do not come, and the line below the bar says why.
  const palette = () => import('./Palette.svelte').catch(() => undefined), help = () => import('./Help.svelte').catch(() => undefined);
  let above = $state.raw<{ Sheet: Component<{ onclose: () => void }>; close: () => void }>();
  async function show(load: typeof palette | typeof help) {
    const Sheet = (await load())?.default;
    if (Sheet && Sheet !== above?.Sheet) above = { Sheet, close: () => above?.Sheet === Sheet && (above = undefined) };
  }

  offer(() => [
    ...screens.map(({ title, key, path }) => !!title && { label: `Go to ${title}`, key: key && `g ${key}`, place: true, run: () => go(path) }),
    { label: 'Show the keys', key: '?', run: () => show(help) },
  ]);
  $effect(() => void document.body.classList.toggle('keyless', !keys.on));

  function onkeydown(event: KeyboardEvent) {
    if (event.key === 'Control' || event.key === 'Meta') void palette();
    if (event.key !== 'k' || !(event.ctrlKey || event.metaKey)) return press(event);
    event.preventDefault();
    void show(palette);
  }
</script>

<svelte:window {onkeydown} />

<nav class="bar" aria-label="Watchfire">
  <b class="wide">Watchfire</b>
  {#each screens.filter((screen) => screen.bar) as { path, title, bar } (path)}
    <a href={path} class={{ wide: bar === 'wide' }} aria-current={path === section ? 'page' : undefined}>{title}</a>
  {/each}
  <span class="from"><Live /></span>
  <time>{utc($now)} UTC</time>
  <button class="plain" onclick={() => show(palette)}><span class="wide">Find or run</span><span class="narrow">More</span> <kbd>Ctrl K</kbd></button>
  <a class="me wide" href="/me"><bdi>{nameOf(me.name) || 'Me'}</bdi></a>
</nav>
<div role="status">
  {#if $link.state === 'no quorum'}
    <p class="outage"><b class="fire">No quorum{asOf}.</b> Paging goes on. Notes wait for the cluster; other changes for nine minutes, in this tab.</p>
  {:else if $link.state === 'offline'}
    <p class="outage"><b class="fire">No connection{asOf}.</b> Notes wait for it; other changes for nine minutes, in this tab.</p>
  {/if}
</div>
{#if section !== '/' && section !== '/alerts'}<Paged />{/if}
<Offer />
{#each above ? [above] : [] as { Sheet, close } (Sheet)}<Sheet onclose={close} />{/each}

{#key address.path}
  {#if here}
    {#await here.screen.load() then loaded}
      {const Screen = $derived(loaded.default as Component<{ name: string }>)}
      <Screen name={here.name} />
    {:catch}
      <main class="page">
        <h1>This screen could not be loaded</h1>
        <p>The connection is lost, or the cluster has a newer console. <button onclick={() => location.reload()}>Load again</button></p>
      </main>
    {/await}
  {:else}
    <main class="page"><h1>There is no such page</h1></main>
  {/if}
{/key}
