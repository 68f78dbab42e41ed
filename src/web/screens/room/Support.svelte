<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- An incident's support tickets: their count and trend, a reply for support, and the list to answer. -->
<script lang="ts">
  import type { Incident } from '$proto/incident_pb';
  import { SupportService, TicketMark, type SupportTicket } from '$proto/support_pb';
  import type { Actions } from '../../api/actions';
  import { client } from '../../api/client';
  import { isOpen } from '../../api/incident';
  import { query } from '../../api/live';
  import { moment, wallClock } from '../../api/time';
  import { count } from '../../api/words';
  import Icon from '../../parts/Icon.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { Sending } from '../../parts/sending.svelte';
  import { me } from '../../shell/who.svelte';
  import type { Ask } from './command';
  import type { Summary } from './waiting.svelte';

  interface Props {
    incident: Incident;
    actions: Actions;
    summary: Summary;
    ask: Ask;
  }
  const { incident, actions, summary, ask }: Props = $props();
  const FEW = 5,
    MANY = 1000;
  const api = client(SupportService),
    sending = new Sending();
  let all = $state(false),
    edited = $state<string>(),
    copied = $state('');

  const reply = query(
    () => api.getSupportReply({ incidentId: incident.id }),
    ({ incidentId, what }) => incidentId === incident.id && what.case !== 'note',
    60_000,
  );
  // Once the incident has ended, those that need an answer come first.
  const list = query(
    async () => {
      const read = (unanswered: boolean) =>
        api.listSupportTickets({ incidentId: incident.id, unanswered, pageSize: all ? MANY : FEW });
      const open = isOpen(incident) ? undefined : await read(true);
      return open?.tickets.length ? { ...open, toAnswer: true } : { ...(await read(false)), toAnswer: false };
    },
    ({ incidentId, what }) => incidentId === incident.id && (what.case === 'tickets' || what.case === 'stateChanged'),
    15_000,
  );
  const tickets = $derived($list.data?.tickets ?? []);
  const text = $derived(edited ?? $reply.data?.reply ?? '');

  async function copy() {
    copied = await navigator.clipboard.writeText(text).then(
      () => 'Copied',
      () => 'Not allowed: select the text',
    );
  }

  function showAll() {
    all = true;
    list.reload();
  }

  const mark = (how: TicketMark, ids: string[]) =>
    api.markSupportTickets({ incidentId: incident.id, mark: how, ids, all: !ids.length }).then(list.reload);

  const toggle = ({ id, answered }: SupportTicket) =>
    sending.run(() => mark(answered ? TicketMark.UNANSWERED : TicketMark.ANSWERED, [id]));

  const markAll = () =>
    ask(() => ({
      title: 'Mark all tickets as answered?',
      text: 'Watchfire sends nothing. Answer the tickets in your helpdesk first.',
      verb: 'Mark all answered',
      fields: [],
      submit: () => mark(TicketMark.ANSWERED, []),
    }));

  const remove = ({ id }: SupportTicket) =>
    ask(() => ({
      title: `Remove ticket ${id}?`,
      text: 'It no longer counts for this incident, and stays in your helpdesk.',
      verb: 'Remove ticket',
      fields: [],
      submit: () => mark(TicketMark.REMOVED, [id]),
    }));

  const add = () =>
    ask(() => ({
      title: 'Add a support ticket',
      verb: 'Add ticket',
      fields: [
        { label: 'Ticket ID' },
        { label: 'Subject', optional: true },
        { label: 'Link', type: 'url', optional: true },
      ],
      submit: (id, subject, url) =>
        api.reportSupportTicket({ incidentId: incident.id, ticket: { id, subject, url } }).then(list.reload),
    }));
</script>

<section class="card" aria-label="Support tickets">
  <header>
    <h2>{summary.tickets ? count(summary.tickets, 'support ticket') : 'Support tickets'}</h2>
    {#if summary.ticketTrend}<small>{summary.ticketTrend}</small>{/if}
    {#if actions.can('set_impact')}
      <button class="compact end" onclick={() => ask((q) => q.setImpact(incident))}>Update count</button>
    {/if}
  </header>
  <div class="body stack tight">
    <h3>Reply for support</h3>
    <Problem text={$reply.error} />
    {#if $reply.data?.reply}
      {#if $reply.data.outdated}
        <p class="notice warn">
          The incident was {isOpen(incident) ? 'reopened' : 'resolved'} after this status update. Post a new one to get a
          current reply.
        </p>
      {/if}
      {#if edited === undefined}<p class="reply" dir="auto">{text}</p>
      {:else}<textarea rows="7" dir="auto" aria-label="Reply for support" bind:value={edited}></textarea>{/if}
      <div class="actions">
        <button class="compact" aria-live="polite" onclick={copy} onblur={() => (copied = '')}>
          <Icon name="copy" />{copied || 'Copy reply'}
        </button>
        {#if me.responds}
          <button class="compact plain" onclick={() => (edited = edited === undefined ? text : undefined)}>
            {edited === undefined ? 'Edit before copying' : 'Discard edits'}
          </button>
        {/if}
        <small class="end">Based on the status update of {wallClock(moment($reply.data.postedAt))}</small>
      </div>
    {:else if $reply.data}
      <p class="dim">The reply is made of the latest status update, and there is none yet.</p>
    {/if}
  </div>
  {#if tickets.length}
    <div class="row part">
      <h3>{$list.data?.toAnswer ? 'Tickets to answer' : 'Latest tickets'}</h3>
      {#if actions.can('mark_support_tickets') && $list.data?.toAnswer}
        <button class="compact end" onclick={markAll}>Mark all answered</button>
      {/if}
    </div>
    <ul class="list">
      {#each tickets as ticket (ticket.id)}
        {const title = $derived(ticket.subject || `Ticket ${ticket.id}`)}
        <li>
          <div class="grow">
            {#if ticket.url}
              <a class="link" href={ticket.url} target="_blank" rel="noreferrer"><bdi>{title}</bdi></a>
            {:else}<bdi>{title}</bdi>{/if}
            <small>
              <bdi>#{ticket.id}</bdi> · {wallClock(moment(ticket.reportedAt))}{ticket.answered ? ' · Answered' : ''}
            </small>
          </div>
          {#if actions.can('mark_support_tickets')}
            {const verb = $derived(ticket.answered ? 'Reopen' : 'Mark answered')}
            <button class="compact plain" aria-label="{verb}: {ticket.id}" onclick={() => toggle(ticket)}>
              {verb}
            </button>
            <button class="compact plain" aria-label="Remove: {ticket.id}" onclick={() => remove(ticket)}>
              <Icon name="x" />
            </button>
          {/if}
        </li>
      {/each}
    </ul>
  {/if}
  <Problem text={$list.error || sending.error} />
  <footer>
    {#if !$list.data?.nextPageToken}
      {#if !tickets.length}
        <span>
          <a class="link" href="/docs/guides/customers.md" target="_blank">Connect your helpdesk</a> to count tickets.
        </span>
      {/if}
    {:else if all}<span>These are the newest {tickets.length}.</span>
    {:else}<button class="compact plain" onclick={showAll}>Show all</button>{/if}
    {#if actions.can('add_support_ticket')}<button class="compact plain end" onclick={add}>
        <Icon name="plus" />Add ticket
      </button>{/if}
  </footer>
</section>

<style>
  header {
    flex-wrap: wrap;
  }
  .reply {
    padding: var(--s2) var(--s3);
    border: 1px solid var(--line);
    border-radius: 0.5rem;
    background: var(--canvas);
    white-space: pre-line;
  }
  .part {
    padding: var(--s3) var(--pad) 0;
    border-top: 1px solid var(--line);
  }
  .list > li {
    flex-wrap: nowrap;
    gap: var(--s1);
  }
  .list > li > button {
    flex: none;
    margin-left: 0;
  }
</style>
