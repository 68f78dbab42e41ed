<!-- The cluster as the answering node sees it, and what its pager is made of. -->
<script lang="ts">
  import { ClusterService, DigestAgreement, Hearing, MemberRole, type Member } from '$proto/cluster_pb';
  import { MemberHealth } from '$proto/common_pb';
  import { PolicySchema, PolicyService } from '$proto/policy_pb';
  import { RouteSchema, RouteService } from '$proto/route_pb';
  import { client } from '../api/client';
  import { query } from '../api/live';
  import { age, DAY, duration, moment, now, span } from '../api/time';
  import { changes, count, word } from '../api/words';
  import Copy from '../parts/Copy.svelte';
  import Fault from '../parts/Fault.svelte';
  import Icon from '../parts/Icon.svelte';
  import PageHead from '../parts/PageHead.svelte';
  import Problem from '../parts/Problem.svelte';
  import { offer } from '../shell/actions.svelte';
  import Providers from './cluster/Providers.svelte';
  import { section } from './cluster/yaml';

  // What a node sees of the others is on no log, and matters most when the log stands still.
  const status = query(() => client(ClusterService).getClusterStatus({}), ({ what }) => what.case === 'cluster', 3000);
  const YAML_ROWS = 500;
  const yaml = query(async () => {
    const [policies, routes] = await Promise.all([
      client(PolicyService).listPolicies({ pageSize: YAML_ROWS }), client(RouteService).listRoutes({ pageSize: YAML_ROWS })]);
    if (policies.nextPageToken || routes.nextPageToken) return '';
    return `${section('policies', PolicySchema, policies.policies)}\n${section('routes', RouteSchema, routes.routes)}`;
  }, changes('policy', 'route'));

  const members = $derived(($status.data?.members ?? []).toSorted((a, b) => a.region.localeCompare(b.region) || a.name.localeCompare(b.name)));
  const regions = $derived([...new Set(members.map((m) => m.region))]);
  const isUp = (m: Member) => m.connected && m.health !== MemberHealth.DOWN;
  const up = $derived(new Set(members.filter(isUp).map((m) => m.region)));

  const troubles = (m: Member) => [
    m.health === MemberHealth.DOWN ? 'Down' : !m.connected && m.role !== MemberRole.SPARE && 'Disconnected',
    isUp(m) && ({ [MemberHealth.SUSPECT]: 'Suspect', [MemberHealth.UDP_IMPAIRED]: 'UDP packet loss', [MemberHealth.ASYMMETRIC]: 'Partly unreachable' } as Record<number, string>)[m.health],
    m.diskLow && 'Low disk space', m.digest === DigestAgreement.DIFFERS && 'State differs',
    Math.abs(span(m.clockAhead)) > 5000 && `Clock is ${duration(Math.abs(span(m.clockAhead)))} off`,
  ].filter(Boolean).join(', ');

  let copier = $state<Copy>();
  offer(() => [copier && { label: 'Copy policies and routes as YAML', key: 'y', cli: 'export', run: () => copier?.copy() }]);
</script>

<main class="page">
  <PageHead title="Cluster" text={$status.data && `${$status.data.clusterName}, as seen by ${$status.data.node}`} />
  <Problem text={$status.error} />
  {#if $status.data}
    {const s = $derived($status.data)}
    {#each [s.fenceReason, ...s.warningDetails.map(({ description }) => description)].filter(Boolean) as warning, i (i)}
      <div class="notice warn"><Icon name="warning" /><p>{warning[0].toUpperCase() + warning.slice(1)}</p></div>
    {/each}

    <section class={['card', { burning: !s.quorum }]}>
      <header><h2>{#if !s.quorum}<Fault>No quorum:</Fault>{/if} {up.size} of {count(regions.length, 'region')} {up.size === 1 ? 'is' : 'are'} up</h2></header>
      <table>
        <thead><tr><th>Node</th><th>Status</th><th>Role</th>{#each regions as region (region)}<th>From {region}</th>{/each}<th>Version</th></tr></thead>
        <tbody>
          {#each members as m (m.name)}
            <tr>
              <th scope="row"><b>{m.name}</b> <small>{m.address}</small></th>
              <td>{#if troubles(m)}<Fault>{troubles(m)}</Fault>{:else if m.connected}<span class="status ok"><Icon name="check" />Healthy</span>{:else}<span class="dim">Not started</span>{/if}</td>
              <td>{m.leader && s.quorum ? 'Leader' : word(MemberRole[m.role])}</td>
              {#each regions as region (region)}
                {const sight = $derived(m.seenFrom.find((sight) => sight.region === region))}
                <td data-label={region}>
                  {#if sight?.hearing === Hearing.SILENT}<span class="fire">No response</span>
                  {:else if sight?.roundTrip}{span(sight.roundTrip) || '<1'}&nbsp;ms{sight.lossPercent ? `, ${sight.lossPercent} % lost` : ''}
                  {:else if sight?.hearing}{sight.hearing === Hearing.LINK ? 'TLS only' : 'Reachable'}{/if}
                </td>
              {/each}
              <td class="dim wide">{m.version}</td>
            </tr>
          {/each}
        </tbody>
      </table>
      <footer>
        {s.node}: {s.logBackedUpAt ? `backed up ${age($now - moment(s.logBackedUpAt))}` : 'no backups'},
        certificate expires in {count(Math.floor((moment(s.certificateExpiresAt) - $now) / DAY), 'day')}
      </footer>
    </section>

    <Providers {regions} {up} />

    <section class="card">
      <header><h2 class="grow">Escalation policies and routes</h2>{#if $yaml.data}<Copy text={$yaml.data} label="Copy as YAML" bind:this={copier} />{/if}</header>
      {#if $yaml.data === ''}
        <p class="body dim">There are too many to show here. <code>watchfire export</code> writes all of them as YAML.</p>
      {:else}
        <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
        <pre class="body" tabindex="0" role="group" aria-label="YAML"><code>{$yaml.data ?? $yaml.error}</code></pre>
      {/if}
    </section>
  {/if}
</main>

<style>
  pre { max-height: 20rem; overflow: auto; outline-offset: -2px; }
</style>
