<!-- Changes to access and configuration, and denied requests. -->
<script lang="ts">
  import { AccessService, type AuditEntry } from '$proto/access_pb';
  import { client } from '../api/client';
  import { local, moment } from '../api/time';
  import { capitalise } from '../api/words';
  import List from '../forms/List.svelte';
  import type { Column } from '../forms/resource';
  import PageHead from '../parts/PageHead.svelte';
  import Segments from '../parts/Segments.svelte';
  import { param } from '../shell/router.svelte';
  import { nameOf } from '../shell/who.svelte';

  const REFRESH_MS = 15_000; // a denied request causes no event
  const show = param('show', 'all');
  const refusalsOnly = $derived(show.value === 'denied');

  // The IDs of tokens and sessions are left out, but the search finds them.
  const eventCell = ({ description, code, target }: AuditEntry) => ({
    text: (code ? capitalise(description) : description).replace(/ (?:\(tok-\d+\)|\[tok-\d+\]|with tok-\d+)/g, ''),
    keywords: `${description} ${target}`,
  });

  const columns: Column<AuditEntry>[] = [
    { label: 'Event', cell: eventCell },
    {
      label: 'Result',
      cell: ({ code, count }) =>
        code
          ? { text: count > 1 ? `Denied ${count} times` : 'Denied', tone: 'warn' }
          : { text: 'Allowed', tone: 'dim' },
    },
    {
      label: 'Actor',
      cell: ({ actor, code }) => nameOf(actor?.name ?? '') || (code ? 'Unauthenticated client' : 'Watchfire'),
    },
    { label: 'Time', cell: ({ at }) => local(moment(at)) },
  ];

  async function page(pageToken: string) {
    const response = await client(AccessService).listAuditEntries({ refusalsOnly, pageToken, pageSize: 200 });
    return { items: response.entries, next: response.nextPageToken };
  }
</script>

<main class="page">
  <PageHead title="Audit log">
    <Segments label="Show" choices={{ all: 'All', denied: 'Denied' }} bind:value={show.value} />
  </PageHead>
  {#key refusalsOnly}
    <List
      plural="entries"
      {page}
      {columns}
      everyMs={REFRESH_MS}
      concerns={({ what }) => ['access', 'config', 'cluster'].includes(what.case!)}
    >
      {#snippet empty()}<p>The audit log records changes to access and configuration, and denied requests.</p>{/snippet}
    </List>
  {/key}
</main>
