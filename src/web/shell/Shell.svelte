<!-- What is around every screen: the bar, the state of the connection, the keys. -->
<script lang="ts">
  import type { Component } from 'svelte';
  import { link } from '../api/link';
  import { now, utc } from '../api/time';
  import Live from '../parts/Live.svelte';
  import { keys, offer, press } from './actions.svelte';
  import Help from './Help.svelte';
  import Offer from './Offer.svelte';
  import Palette from './Palette.svelte';
  import { address, go } from './router.svelte';
  import { screenAt, screens } from './screens';
  import { me, nameOf } from './who.svelte';

  const here = $derived(screenAt(address.path));
  const section = $derived('/' + address.path.split('/')[1]);
  const asOf = $derived($link.asOf ? `, as of ${utc($link.asOf, true)} UTC` : '');

  let above = $state<'palette' | 'help'>();
  const closer = (which: typeof above) => () => above === which && (above = undefined);

  offer(() => [
    ...screens.map(({ title, key, path }) => !!title && { label: `Go to ${title}`, key: key && `g ${key}`, place: true, run: () => go(path) }),
    { label: 'Show the keys', key: '?', run: () => (above = 'help') },
  ]);
  $effect(() => void document.body.classList.toggle('keyless', !keys.on));

  function onkeydown(event: KeyboardEvent) {
    if (event.key !== 'k' || !(event.ctrlKey || event.metaKey)) return press(event);
    event.preventDefault();
    above = 'palette';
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
  <button class="plain" onclick={() => (above = 'palette')}><span class="wide">Find or run</span><span class="narrow">More</span> <kbd>Ctrl K</kbd></button>
  <a class="me wide" href="/me"><bdi>{nameOf(me.name) || 'Me'}</bdi></a>
</nav>
<div role="status">
  {#if $link.state === 'no quorum'}
    <p class="outage"><b>No quorum{asOf}.</b> Paging goes on. What you write waits, and is sent when the cluster is back.</p>
  {:else if $link.state === 'offline'}
    <p class="outage"><b>No connection{asOf}.</b> What you write waits, and is sent when it is back.</p>
  {/if}
</div>
<Offer />
{#if above === 'palette'}<Palette onclose={closer('palette')} />{:else if above === 'help'}<Help onclose={closer('help')} />{/if}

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
