<!-- The action items of all post-mortems, earliest due date first. -->
<script lang="ts">
  import { ActionState, PostmortemService, type Action } from '$proto/postmortem_pb';
  import { client } from '../api/client';
  import { roomOf } from '../api/incident';
  import List from '../forms/List.svelte';
  import type { Column } from '../forms/resource';
  import PageHead from '../parts/PageHead.svelte';
  import Problem from '../parts/Problem.svelte';
  import Segments from '../parts/Segments.svelte';
  import { Sending } from '../parts/sending.svelte';
  import { param } from '../shell/router.svelte';
  import { me, myName } from '../shell/who.svelte';
  import { actionOwner, actionStatus } from './review/status';
  import { dueText } from './review/due';
  import { setDone } from './review/finish';

  const sending = new Sending();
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
    {
      label: 'Close',
      cell: (action) =>
        me.responds && action.state === ActionState.OPEN
          ? {
              text: 'Done',
              button: { label: `Done: ${action.title}`, run: () => sending.run(() => setDone(action, true)) },
            }
          : '',
    },
  ];

  async function page(pageToken: string) {
    const owner = filter === 'mine' ? await myName() : '';
    const response = await client(PostmortemService).listActions({
      all: filter === 'all',
      overdue: filter === 'overdue',
      owner,
      withTasks: true,
      withoutDrills: filter !== 'all',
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
  <Problem text={sending.error} />
  {#key filter}
    <List
      plural={plurals[filter] ?? 'action items'}
      {page}
      {columns}
      concerns={({ what }) => ['action', 'task', 'stateChanged'].includes(what.case ?? '')}
    >
      {#snippet empty()}<p>Action items are the follow-up work of a post-mortem.</p>
        <a class="button" href="/postmortems">View post-mortems</a>{/snippet}
    </List>
  {/key}
</main>
