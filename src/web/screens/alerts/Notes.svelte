<!-- An alert's notes, and its earlier occurrences with their notes. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { PagerAction, type AlertNote } from '$proto/alert_pb';
  import type { Event } from '$proto/log_pb';
  import { all } from '../../api/client';
  import { numberOf } from '../../api/incident';
  import { query } from '../../api/live';
  import { duration, moment } from '../../api/time';
  import Avatar from '../../parts/Avatar.svelte';
  import { draft } from '../../parts/draft.svelte';
  import Markdown from '../../parts/Markdown.svelte';
  import Problem from '../../parts/Problem.svelte';
  import RedactButton from '../../parts/RedactButton.svelte';
  import { Sending } from '../../parts/sending.svelte';
  import When from '../../parts/When.svelte';
  import { nameOf } from '../../shell/who.svelte';
  import { alerts } from './alerts';

  const { alertId, writable }: { alertId: string; writable: boolean } = $props();
  let pageSize = $state(5);
  const noted = ({ what }: Event) =>
    what.case === 'pager' && what.value.action === PagerAction.NOTED && what.value.alertId === alertId;
  const notes = query(
    () =>
      all(
        (pageToken) => alerts.listAlertNotes({ alertId, pageToken }),
        (page) => page.notes,
      ),
    noted,
  );
  const earlier = query(
    () => alerts.listAlertOccurrences({ alertId, pageSize }),
    () => false,
  );
  const { fields, drop } = draft(`note ${untrack(() => alertId)}`, { text: '' });
  const sending = new Sending();

  async function add(event: SubmitEvent) {
    event.preventDefault();
    const { text } = fields;
    if ((await sending.run(() => alerts.addAlertNote({ alertId, text: text.trim() }))) && fields.text === text) drop();
  }

  function showMore() {
    pageSize = Math.min(pageSize * 4, 1000);
    earlier.reload();
  }
</script>

{#snippet list(items: AlertNote[])}
  {#each items.toReversed() as { seq, author, onBehalfOf, text, createdAt } (seq)}
    <div class="note">
      <Avatar user={author} mini />
      <div class="grow">
        <b><bdi>{onBehalfOf || nameOf(author)}</bdi></b>
        <span class="dim">{onBehalfOf ? `via ${nameOf(author)}, ` : ''}<When at={createdAt} /></span>
        <RedactButton {seq} />
        <Markdown {text} />
      </div>
    </div>
  {/each}
{/snippet}

<section class="stack tight" aria-label="Notes">
  <h2>
    Notes {#if $notes.data?.length}<span class="count">{$notes.data.length}</span>{/if}
  </h2>
  {@render list($notes.data ?? [])}
  {#if writable}
    <form class="row" onsubmit={add}>
      <textarea
        class="grow"
        rows="1"
        placeholder="Write a note"
        aria-label="Note"
        required
        dir="auto"
        bind:value={fields.text}></textarea>
      <button aria-disabled={sending.busy}>Add note</button>
    </form>
  {:else if $notes.data?.length === 0}<small>No notes.</small>{/if}
  <Problem text={sending.error || $notes.error} />
</section>

{#if $earlier.data?.occurrences.length}
  <section class="stack tight" aria-label="Earlier occurrences">
    <h2>Earlier occurrences</h2>
    {#each $earlier.data.occurrences as occurrence (occurrence.alert!.id)}
      {const { id, triggeredAt, resolvedAt, expired, noAction } = $derived(occurrence.alert!)}
      <small>
        <a href="/alerts/{numberOf(id)}">{id}</a> · <When at={triggeredAt} /> ·
        {resolvedAt
          ? `${expired ? 'Expired' : 'Resolved'} after ${duration(moment(resolvedAt) - moment(triggeredAt))}`
          : 'Still open'}{noAction ? ', no action needed' : ''}
      </small>
      {@render list(occurrence.notes)}
    {/each}
    {#if $earlier.data.nextPageToken && $earlier.data.occurrences.length === pageSize}<div>
        <button class="compact" onclick={showMore}>Show older occurrences</button>
      </div>{/if}
  </section>
{/if}

<style>
  textarea {
    field-sizing: content;
    padding-block: 0.4375rem;
    resize: none;
  }
</style>
