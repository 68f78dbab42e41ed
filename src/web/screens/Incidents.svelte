<!-- All incidents, newest first. -->
<script lang="ts">
  import { incidents } from '../api/cluster';
  import { MINUTE } from '../api/time';
  import List from '../forms/List.svelte';
  import PageHead from '../parts/PageHead.svelte';
  import Segments from '../parts/Segments.svelte';
  import { param } from '../shell/router.svelte';
  import DeclareButton from './dashboard/DeclareButton.svelte';
  import { incidentColumns, nextSitrepColumn } from './review/columns';

  const show = param('show', 'all');
  const open = $derived(show.value === 'open');

  async function page(pageToken: string) {
    const response = await incidents.listIncidents({ open, pageToken, pageSize: 500 });
    return { items: response.incidents, next: response.nextPageToken };
  }
</script>

<main class="page">
  <PageHead title="Incidents">
    <Segments label="Show" choices={{ all: 'All', open: 'Open' }} bind:value={show.value} />
    <DeclareButton primary />
  </PageHead>
  {#key open}
    <List
      plural={open ? 'open incidents' : 'incidents'}
      {page}
      columns={[...incidentColumns, nextSitrepColumn]}
      everyMs={MINUTE}
      concerns={({ incidentId, what }) => !!incidentId && what.case !== 'note' && what.case !== 'pager'}
    >
      {#snippet empty()}<p>An incident coordinates the response to an outage: roles, sitreps and customer updates.</p>
        <DeclareButton />{/snippet}
    </List>
  {/key}
</main>
