<!-- The cluster as the answering node sees it, and what its pager is made of. -->
<script lang="ts">
  import { ClusterService, DigestAgreement, Hearing, MemberRole, type Member } from '$proto/cluster_pb';
  import { MemberHealth } from '$proto/common_pb';
  import { PolicySchema, PolicyService } from '$proto/policy_pb';
  import { RouteSchema, RouteService } from '$proto/route_pb';
  import { all, client } from '../api/client';
  import { query } from '../api/live';
  import { age, DAY, duration, moment, now, span } from '../api/time';
  import { changes, count, word } from '../api/words';
  import Copy from '../parts/Copy.svelte';
  import Fault from '../parts/Fault.svelte';
  import Loading from '../parts/Loading.svelte';
  import Mark from '../parts/Mark.svelte';
  import Title from '../parts/Title.svelte';
  import { offer } from '../shell/actions.svelte';
  import { me } from '../shell/who.svelte';
  import '../style/sheets.css';
  import Audit from './cluster/Audit.svelte';
  import Providers from './cluster/Providers.svelte';
  import { section } from './cluster/yaml';

  // What a node sees of the others is on no log, and matters most when the log stands still.
  const status = query(() => client(ClusterService).getClusterStatus({}), ({ what }) => what.case === 'cluster', 3000);
  const yaml = query(async () => {
    const [policies, routes] = await Promise.all([
      all((pageToken) => client(PolicyService).listPolicies({ pageToken, pageSize: 1000 }), (page) => page.policies),
      all((pageToken) => client(RouteService).listRoutes({ pageToken, pageSize: 1000 }), (page) => page.routes),
    ]);
    return `${section('policies', PolicySchema, policies)}\n${section('routes', RouteSchema, routes)}`;
  }, changes('policy', 'route'));

  const members = $derived(($status.data?.members ?? []).toSorted((a, b) => a.region.localeCompare(b.region) || a.name.localeCompare(b.name)));
  const regions = $derived([...new Set(members.map((m) => m.region))]);
  const isUp = (m: Member) => m.connected && m.health !== MemberHealth.DOWN;
  const up = $derived(new Set(members.filter(isUp).map((m) => m.region)));

  const troubles = (m: Member) => [
    m.health === MemberHealth.DOWN ? 'Down' : !m.connected && m.role !== MemberRole.SPARE && 'No link',
    isUp(m) && ({ [MemberHealth.SUSPECT]: 'Suspect', [MemberHealth.UDP_IMPAIRED]: 'Datagrams are lost', [MemberHealth.ASYMMETRIC]: 'Cut from some' } as Record<number, string>)[m.health],
    m.diskLow && 'Short of disk', m.digest === DigestAgreement.DIFFERS && 'Its state differs',
    Math.abs(span(m.clockAhead)) > 5000 && `Its clock is ${duration(Math.abs(span(m.clockAhead)))} off`,
  ].filter(Boolean).join(', ');

  let copier = $state<Copy>();
  offer(() => [copier && { label: 'Copy policies and routes as YAML', key: 'y', cli: 'export', run: () => copier?.copy() }]);
</script>

<Title text="Cluster" />

<main class="page">
  {#if !$status.data}
    <Loading title="Cluster" error={$status.error} />
  {:else}
    {const s = $derived($status.data)}
    <header>
      <div>
        <h1>{#if !s.quorum}<Fault>No quorum:</Fault>{/if} <span class="tight">{up.size} of {count(regions.length, 'region')} {up.size === 1 ? 'is' : 'are'} up</span></h1>
        <p class="dim">The cluster {s.clusterName}, as {s.node} sees it. {s.leader && s.quorum ? `${s.leader} leads` : 'Nobody leads'}.</p>
        {#each [s.fenceReason, ...s.warnings].filter(Boolean) as warning, i (i)}<p class="warning"><Fault>{warning[0].toUpperCase() + warning.slice(1)}</Fault></p>{/each}
      </div>
    </header>

    <section>
      <h2>
        Nodes
        <small>{s.node}: {s.logBackedUpAt ? `backed up ${age($now - moment(s.logBackedUpAt))}` : 'no backups'}, certificate good for {count(Math.floor((moment(s.certificateExpiresAt) - $now) / DAY), 'day')}</small>
      </h2>
      <table class="table folds">
        <thead><tr><th>Node</th><th>Is</th><th>Role</th>{#each regions as region (region)}<th>From {region}</th>{/each}<th>Version</th></tr></thead>
        <tbody>
          {#each members as m (m.name)}
            <tr>
              <th scope="row"><b>{m.name}</b> <small>{m.address}</small></th>
              <td>{#if troubles(m)}<Fault>{troubles(m)}</Fault>{:else if m.connected}<Mark shape="tick" />&nbsp;Up{:else}<span class="dim">Not started</span>{/if}</td>
              <td>{m.leader && s.quorum ? 'Leader' : word(MemberRole[m.role])}</td>
              {#each regions as region (region)}
                {const sight = $derived(m.seenFrom.find((sight) => sight.region === region))}
                <td data-is={region}>
                  {#if sight?.hearing === Hearing.SILENT}<span class="fire">silent</span>
                  {:else if sight?.roundTrip}{span(sight.roundTrip) || '<1'}&nbsp;ms{sight.lossPercent ? `, ${sight.lossPercent} % lost` : ''}
                  {:else if sight?.hearing}{sight.hearing === Hearing.LINK ? 'only by TLS' : 'heard'}{/if}
                </td>
              {/each}
              <td class="dim version">{m.version}</td>
            </tr>
          {/each}
        </tbody>
      </table>
    </section>

    <Providers {regions} {up} />

    <div class="pair even">
      <section>
        <h2>Policies and routes {#if $yaml.data}<Copy text={$yaml.data} label="Copy as YAML" main bind:this={copier} />{/if}</h2>
        <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
        <pre tabindex="0" role="group" aria-label="YAML"><code>{$yaml.data ?? $yaml.error}</code></pre>
        <small>Change them with <code>watchfire apply</code>, which shows a diff first</small>
      </section>
      {#if me.admin}<Audit />{/if}
    </div>
  {/if}
</main>

<style>
  .warning { margin-top: var(--s2); }
  pre { max-height: 36rem; margin: 0 0 var(--s2); padding: var(--s3) var(--s4); border-radius: var(--round); background: var(--wash); overflow: auto; }
  @media (max-width: 47.99rem) {
    h2 { flex-wrap: wrap; row-gap: 0; }
    .version { display: none; }
  }
</style>
