<!-- All post-mortems, newest incident first. -->
<script lang="ts">
  import { PostmortemService, PostmortemState, type Postmortem } from '$proto/postmortem_pb';
  import { client } from '../api/client';
  import { roomOf } from '../api/incident';
  import { local, moment } from '../api/time';
  import List from '../forms/List.svelte';
  import type { Cell, Column } from '../forms/resource';
  import PageHead from '../parts/PageHead.svelte';
  import Segments from '../parts/Segments.svelte';
  import { param } from '../shell/router.svelte';
  import { nameOf } from '../shell/who.svelte';

  const show = param('show', 'all');
  const owed = $derived(show.value === 'due');

  function status({ state, onStatusSite }: Postmortem): Cell {
    if (state === PostmortemState.PUBLISHED)
      return { text: onStatusSite ? 'Published on status page' : 'Published', tone: 'ok' };
    return state === PostmortemState.DRAFT ? { text: 'Due', tone: 'warn' } : { text: 'Skipped', tone: 'dim' };
  }

  const columns: Column<Postmortem>[] = [
    {
      label: 'Incident',
      cell: ({ title, incidentId }) => ({ text: title, note: incidentId, href: `${roomOf(incidentId)}/review` }),
    },
    { label: 'Status', cell: status },
    { label: 'Owner', cell: ({ owner }) => nameOf(owner) },
    { label: 'Resolved', cell: ({ resolvedAt }) => (resolvedAt ? local(moment(resolvedAt)) : '') },
  ];

  async function page(pageToken: string) {
    const response = await client(PostmortemService).listPostmortems({ owed, pageToken, pageSize: 500 });
    return { items: response.postmortems, next: response.nextPageToken };
  }
</script>

<main class="page">
  <PageHead title="Post-mortems">
    <Segments label="Show" choices={{ all: 'All', due: 'Due' }} bind:value={show.value} />
  </PageHead>
  {#key owed}
    <List
      plural={owed ? 'due post-mortems' : 'post-mortems'}
      {page}
      {columns}
      concerns={({ what }) => what.case === 'postmortem' || what.case === 'stateChanged'}
    >
      {#snippet empty()}<p>Resolving an incident creates its post-mortem.</p>
        <a class="button" href="/incidents">View incidents</a>{/snippet}
    </List>
  {/key}
</main>
