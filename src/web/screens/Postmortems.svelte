<!-- All post-mortems, newest incident first. -->
<script lang="ts">
  import { PostmortemService, type Postmortem } from '$proto/postmortem_pb';
  import { client } from '../api/client';
  import { roomOf } from '../api/incident';
  import { local, moment } from '../api/time';
  import List from '../forms/List.svelte';
  import type { Column } from '../forms/resource';
  import PageHead from '../parts/PageHead.svelte';
  import Segments from '../parts/Segments.svelte';
  import { param } from '../shell/router.svelte';
  import { nameOf } from '../shell/who.svelte';
  import { internalStatus, publicStatus } from './review/status';

  const show = param('show', 'all');
  const owed = $derived(show.value === 'due');

  const columns: Column<Postmortem>[] = [
    {
      label: 'Incident',
      cell: ({ title, incidentId }) => ({ text: title, note: incidentId, href: `${roomOf(incidentId)}/review` }),
    },
    { label: 'Internal version', cell: internalStatus },
    { label: 'Public version', cell: (postmortem) => (postmortem.onStatusSite ? publicStatus(postmortem) : '') },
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
