<!-- A service's probes with each region's vote, and its heartbeats. -->
<script lang="ts">
  import { HeartbeatState } from '$proto/heartbeat_pb';
  import { ProbeService, ProbeVerdict, Vote, type ProbeVote } from '$proto/probe_pb';
  import { all, client } from '../../api/client';
  import { query } from '../../api/live';
  import { age, MINUTE, moment, now } from '../../api/time';
  import { changes, word } from '../../api/words';
  import Fault from '../../parts/Fault.svelte';
  import Mark from '../../parts/Mark.svelte';

  let { service }: { service: string } = $props();
  const answer = query(async () => {
    const pages = await all((pageToken) => client(ProbeService).listProbes({ pageToken, pageSize: 1000 }), (page) => [page]);
    const its = (thing: { service: string }) => thing.service === service;
    return { probes: pages.flatMap((page) => page.probes).filter(its), heartbeats: pages.flatMap((page) => page.heartbeats).filter(its) };
  }, (event) => event.what.case === 'probe' || changes('probe', 'heartbeat')(event), MINUTE);

  const bad = [ProbeVerdict.DOWN, ProbeVerdict.PARTIAL, ProbeVerdict.FLAPPING];
  const says = (v: ProbeVote) => (v.vote === Vote.VANTAGE_IMPAIRED ? 'abstains' : v.error || word(Vote[v.vote]).toLowerCase());
</script>

<section>
  <h2>Probes and heartbeats</h2>
  <ul class="lines">
    {#each $answer.data?.probes ?? [] as { name, displayName, url, condition } (name)}
      {const verdict = $derived(condition?.verdict ?? ProbeVerdict.WAITING)}
      <li>
        <p>
          <bdi>{displayName || name}</bdi> <small>{url}</small>
          <small class="votes">
            {#each condition?.votes ?? [] as v (v.region)}
              {#if v.vote === Vote.FAILS}<Fault>{v.region} {says(v)}</Fault>
              {:else}<span><Mark shape={v.vote === Vote.PASSES ? 'tick' : 'open'} />&nbsp;{v.region} {says(v)}</span>{/if}
            {/each}
          </small>
        </p>
        <b class={['verbs', { fire: bad.includes(verdict) }]}>{word(ProbeVerdict[verdict])}</b>
      </li>
    {/each}
    {#each $answer.data?.heartbeats ?? [] as { name, displayName, condition } (name)}
      {const state = $derived(condition?.state ?? HeartbeatState.WAITING)}
      <li>
        <p><bdi>{displayName || name}</bdi> <small>{condition?.pingedAt ? `pinged ${age($now - moment(condition.pingedAt))}` : 'never pinged'}</small></p>
        <b class={['verbs', { fire: state === HeartbeatState.FAILED || state === HeartbeatState.MISSING }]}>{word(HeartbeatState[state])}</b>
      </li>
    {/each}
    {#if !$answer.data?.probes.length && !$answer.data?.heartbeats.length}
      <li class="dim"><p>{#if $answer.data}None. Add one with <code>watchfire probe add URL --service {service}</code>{:else}{$answer.error}{/if}</p></li>
    {/if}
  </ul>
</section>

<style>
  .votes { display: flex; flex-wrap: wrap; gap: 0 var(--s4); }
</style>
