<!-- Finds events to redact, and lists past redactions. -->
<script lang="ts">
  import { RedactionService, type RedactionJob } from '$proto/redaction_pb';
  import { client } from '../../api/client';
  import { log, query } from '../../api/live';
  import { local, moment } from '../../api/time';
  import List from '../../forms/List.svelte';
  import type { Column } from '../../forms/resource';
  import PageHead from '../../parts/PageHead.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { me, nameOf } from '../../shell/who.svelte';
  import Erase from './Erase.svelte';
  import Redact from './Redact.svelte';

  let erasing = $state(false),
    redacting = $state<bigint>();
  let words = $state(''); // not in the URL: it may be a secret
  const found = query(
    async () => (words.trim() ? log.searchEvents({ query: words, pageSize: 20 }) : undefined),
    () => false,
  );

  function search(event: SubmitEvent) {
    event.preventDefault();
    found.reload();
  }

  const columns: Column<RedactionJob>[] = [
    { label: 'Target', cell: ({ target }) => target.replace(/^user (.+)/, (_, user) => `Former user ${nameOf(user)}`) },
    {
      label: 'Status',
      cell: ({ finishedAt, remaining }) =>
        !finishedAt
          ? 'Running'
          : remaining.length
            ? { text: `Left in ${remaining.join('; ')}`, tone: 'warn' }
            : 'Finished',
    },
    { label: 'Reason', cell: ({ reason }) => reason },
    { label: 'Admin', cell: ({ startedBy }) => nameOf(startedBy) },
    { label: 'Time', cell: ({ startedAt }) => local(moment(startedAt)) },
  ];

  async function page(pageToken: string) {
    const response = await client(RedactionService).listRedactions({ pageToken });
    return { items: response.jobs, next: response.nextPageToken };
  }
</script>

<main class="page">
  <PageHead title="Redactions">
    {#if me.admin}<button onclick={() => (erasing = true)}>Erase a former user</button>{/if}
  </PageHead>
  {#if me.admin}
    <form class="row" onsubmit={search}>
      <input
        class="grow"
        type="search"
        aria-label="Find text to redact"
        placeholder="Find text to redact"
        autocomplete="off"
        bind:value={words}
      />
      <button>Find events</button>
    </form>
    <Problem text={$found.error} />
    {#if $found.data}
      <ul class="boxed list" aria-label="Matching events">
        {#each $found.data.hits as { event, snippet } (event!.seq)}
          <li>
            <span class="grow"><small>{event!.incidentId} {local(moment(event!.at))}</small> <bdi>{snippet}</bdi></span>
            <button class="compact" aria-label="Redact event {event!.seq}" onclick={() => (redacting = event!.seq)}>
              Redact
            </button>
          </li>
        {:else}
          <li class="dim">
            {$found.data.incomplete
              ? 'The search index is being built. Try again shortly.'
              : 'No event matches. To redact the details or labels of an alert, open the alert.'}
          </li>
        {/each}
      </ul>
    {/if}
  {/if}
  <List plural="redactions" {page} {columns} concerns={() => false}>
    {#snippet empty()}<p>
        A redaction permanently removes text, such as a pasted password, from the history.
      </p>{/snippet}
  </List>
</main>

{#if erasing}<Erase onclose={() => (erasing = false)} />{/if}
{#if redacting}<Redact seq={redacting} onclose={() => (redacting = undefined)} />{/if}
