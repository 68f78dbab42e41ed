<!-- What a team owns, and what its services use, by kind. -->
<script lang="ts">
  import { HeartbeatService } from '$proto/heartbeat_pb';
  import { PolicyService } from '$proto/policy_pb';
  import { ProbeService } from '$proto/probe_pb';
  import { RouteService } from '$proto/route_pb';
  import { ScheduleService } from '$proto/schedule_pb';
  import { ServiceService } from '$proto/service_pb';
  import { client } from '../../api/client';
  import { query } from '../../api/live';
  import { changes } from '../../api/words';
  import { itemPath, titleOf, type Named } from '../../forms/resource';
  import Problem from '../../parts/Problem.svelte';
  import { teamTitle, type Owned } from '../../shell/teams.svelte';
  import { nameOf } from '../../shell/who.svelte';

  const { team }: { team: string } = $props();
  let pageSize = 50;

  async function kind<P extends { nextPageToken: string }>(
    title: string,
    path: string,
    list: (request: { teams: string[]; pageSize: number }) => Promise<P>,
    items: (page: P) => (Named & Owned)[],
  ) {
    const page = await list({ teams: [team], pageSize });
    return { title, path, items: items(page), more: !!page.nextPageToken };
  }

  const answer = query(
    () =>
      Promise.all([
        kind('Services', '/services', client(ServiceService).listServices, (page) => page.services),
        kind('Schedules', '/oncall', client(ScheduleService).listSchedules, (page) => page.schedules),
        kind('Escalation policies', '/policies', client(PolicyService).listPolicies, (page) => page.policies),
        kind('Routes', '/routes', client(RouteService).listRoutes, (page) => page.routes),
        kind('Probes', '/probes', client(ProbeService).listProbes, (page) => page.probes),
        kind('Heartbeats', '/heartbeats', client(HeartbeatService).listHeartbeats, (page) => page.heartbeats),
      ]),
    changes('service', 'schedule', 'policy', 'route', 'probe', 'heartbeat'),
  );

  const ownerOf = ({ ownerTeam, manager }: Owned): string =>
    ownerTeam ? `team ${teamTitle(ownerTeam)}` : manager ? nameOf(manager) : 'no team';

  function showMore() {
    pageSize = 1000;
    answer.reload();
  }
</script>

<section class="card" aria-label="Resources">
  <header><h2>Resources</h2></header>
  <Problem text={$answer.error} />
  {#if $answer.data}
    <ul class="list">
      {#each $answer.data.filter(({ items, more }) => items.length || more) as { title, path, items, more } (path)}
        <li>
          <div class="grow">
            <small>{title}</small>
            <div class="row wrap">
              {#each items as item (item.name)}
                <p class={{ foreign: item.ownerTeam !== team }}>
                  <a class="link" href={itemPath(path, item.name)}><bdi>{titleOf(item)}</bdi></a>
                  {#if item.ownerTeam !== team}<span class="dim">· owned by <bdi>{ownerOf(item)}</bdi></span>{/if}
                </p>
              {/each}
              {#if more && items.length < 1000}<button class="compact" onclick={showMore}>Show more</button>
              {:else if more}<span class="dim">and more</span>{/if}
            </div>
          </div>
        </li>
      {:else}
        <li class="dim">The team owns nothing yet. Choose it as the owner of a service or schedule.</li>
      {/each}
    </ul>
  {/if}
</section>

<style>
  .foreign {
    width: 100%;
  }
  a {
    display: inline-block;
    padding-block: 0.125rem;
    overflow-wrap: anywhere;
  }
</style>
