<!-- A service's probes and heartbeats. -->
<script lang="ts">
  import { ProbeService } from '$proto/probe_pb';
  import { all, client } from '../../api/client';
  import { query } from '../../api/live';
  import { MINUTE } from '../../api/time';
  import { changes } from '../../api/words';
  import { itemPath, titleOf, type Cell, type Named } from '../../forms/resource';
  import { me } from '../../shell/who.svelte';
  import Badge from '../monitoring/Badge.svelte';
  import { heartbeatStatus, lastPing, probeStatus } from '../monitoring/status';

  let { service }: { service: string } = $props();
  const answer = query(async () => {
    const pages = await all((pageToken) => client(ProbeService).listProbes({ search: service, pageToken, pageSize: 1000 }), (page) => [page]);
    const its = (thing: { service: string }) => thing.service === service;
    return { probes: pages.flatMap((page) => page.probes).filter(its), heartbeats: pages.flatMap((page) => page.heartbeats).filter(its) };
  }, (event) => event.what.case === 'probe' || changes('probe', 'heartbeat')(event), MINUTE);
</script>

{#snippet row(path: string, item: Named, note: string, status: Cell)}
  <li>
    <span class="grow"><a class="link" href={itemPath(path, item.name)}><bdi>{titleOf(item)}</bdi></a><small>{note}</small></span>
    <Badge {...status} />
  </li>
{/snippet}

<section class="card">
  <header><h2>Probes and heartbeats</h2></header>
  <ul class="list">
    {#each $answer.data?.probes ?? [] as probe (probe.name)}{@render row('/probes', probe, probe.url, probeStatus(probe))}{/each}
    {#each $answer.data?.heartbeats ?? [] as heartbeat (heartbeat.name)}
      {@render row('/heartbeats', heartbeat, `Last ping: ${lastPing(heartbeat)}`, heartbeatStatus(heartbeat))}
    {/each}
    {#if !$answer.data?.probes.length && !$answer.data?.heartbeats.length}
      <li class="dim">{$answer.data ? 'This service has no probes or heartbeats.' : $answer.error}</li>
    {/if}
  </ul>
  {#if me.responds}
    <footer>
      <a class="button compact" href="/probes/new?service={service}">Create probe</a>
      <a class="button compact" href="/heartbeats/new?service={service}">Create heartbeat</a>
    </footer>
  {/if}
</section>

<style>
  small { overflow-wrap: anywhere; }
</style>
