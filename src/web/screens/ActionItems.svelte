<!-- The action items of all post-mortems, earliest due date first. -->
<script lang="ts">
  import { PostmortemService, type Action } from '$proto/postmortem_pb';
  import { client } from '../api/client';
  import { roomOf } from '../api/incident';
  import List from '../forms/List.svelte';
  import type { Column } from '../forms/resource';
  import PageHead from '../parts/PageHead.svelte';
  import Segments from '../parts/Segments.svelte';
  import { param } from '../shell/router.svelte';
  import { myName } from '../shell/who.svelte';
  import { actionOwner, actionStatus } from './review/status';
  import { dueText } from './review/due';

  const show = param('show', 'open');
  const filter = $derived(show.value);
  const plurals: Record<string, string> = {
    open: 'open action items',
    mine: 'action items for you',
    overdue: 'overdue action items',
  };

  const columns: Column<Action>[] = [
    {
      label: 'Action item',
      cell: ({ title, incidentId, ticket }) => ({
        text: title,
        note: ticket?.key ? `${incidentId} · ${ticket.key}` : incidentId,
        href: `${roomOf(incidentId)}/review`,
      }),
    },
    { label: 'Status', cell: actionStatus },
    { label: 'Owner', cell: actionOwner },
    { label: 'Due', cell: dueText },
  ];

  async function page(pageToken: string) {
    const owner = filter === 'mine' ? await myName() : '';
    const response = await client(PostmortemService).listActions({
      all: filter === 'all',
      overdue: filter === 'overdue',
      owner,
      pageToken,
      pageSize: 500,
    });
    return { items: response.actions, next: response.nextPageToken };
  }
</script>

<main class="page">
  <PageHead title="Action items">
    <Segments
      label="Show"
      choices={{ open: 'Open', mine: 'Mine', overdue: 'Overdue', all: 'All' }}
      bind:value={show.value}
    />
  </PageHead>
  {#key filter}
    <List plural={plurals[filter] ?? 'action items'} {page} {columns} concerns={({ what }) => what.case === 'action'}>
      {#snippet empty()}<p>Action items are the follow-up work of a post-mortem.</p>
        <a class="button" href="/postmortems">View post-mortems</a>{/snippet}
    </List>
  {/key}
</main>
