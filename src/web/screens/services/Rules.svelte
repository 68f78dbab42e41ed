<!-- The routes and silences that apply to a service. -->
<script lang="ts">
  import { RouteService } from '$proto/route_pb';
  import { SilenceService } from '$proto/silence_pb';
  import { all, client } from '../../api/client';
  import { query } from '../../api/live';
  import { changes } from '../../api/words';
  import { PAGE_SIZE as pageSize } from '../../forms/pages';
  import { itemPath, titleOf, type Named } from '../../forms/resource';
  import Table from '../../forms/Table.svelte';
  import Icon from '../../parts/Icon.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { periodColumns } from '../../resources/period';
  import { me } from '../../shell/who.svelte';
  import { routeColumns } from './columns';
  import { skipsText } from './SkippedServices.svelte';

  const { service, manages }: { service: string; manages: boolean } = $props();
  const answer = query(
    () =>
      Promise.all([
        all(
          (pageToken) => client(RouteService).listRoutes({ search: service, pageToken, pageSize }),
          ({ routes }) => routes.filter((r) => [r.service, r.toService].includes(service)),
        ),
        all(
          (pageToken) => client(SilenceService).listSilences({ pageToken, pageSize }),
          ({ silences }) => silences.filter((s) => ['', service].includes(s.service)),
        ),
      ]),
    changes('route', 'silence'),
  );
  const prefill = $derived(new URLSearchParams({ service, next: `/services/${service}?view=rules` }));
  const nameColumn = (path: string) => ({
    label: 'Name',
    cell: (item: Named) => ({ text: titleOf(item), href: itemPath(path, item.name) }),
  });
</script>

<Problem text={$answer.error} />
{#if $answer.data}
  {const [routes, silences] = $derived($answer.data)}
  <section class="card">
    <header>
      <h2>Routes</h2>
      {#if manages}<a class="button compact end" href="/routes/new?{prefill}"><Icon name="plus" />Create route</a>{/if}
    </header>
    {#if routes.length}<Table
        items={routes.toSorted((a, b) => a.position - b.position)}
        columns={[nameColumn('/routes'), ...routeColumns]}
      />
    {:else}<p class="body dim">No routes. All alerts stay with this service.</p>{/if}
  </section>
  <section class="card">
    <header>
      <h2>Silences</h2>
      {#if me.responds}<a class="button compact end" href="/silences/new?{prefill}">
          <Icon name="plus" />Create silence
        </a>{/if}
    </header>
    {#if silences.length}
      <Table
        items={silences}
        columns={[
          nameColumn('/silences'),
          ...periodColumns,
          {
            label: 'Matches',
            cell: ({ matchers, condition }) => ({
              text: matchers.join(', ') || 'All alerts',
              note: skipsText(condition?.skipped),
            }),
          },
        ]}
      />
    {:else}<p class="body dim">No silences apply to this service.</p>{/if}
  </section>
{/if}
