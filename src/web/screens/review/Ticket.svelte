<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- An action item's ticket, as a line below its title. -->
<script lang="ts">
  import { ActionTicketState, type ActionTicket } from '$proto/postmortem_pb';
  import { resourceName } from '../../shell/names.svelte';

  const { ticket }: { ticket: ActionTicket } = $props();
  const tracker = $derived(resourceName('tracker', ticket.tracker));
  const note = $derived.by(() => {
    if (ticket.state === ActionTicketState.DISCONNECTED)
      return ticket.key ? 'No longer followed' : 'No ticket: its issue tracker was deleted';
    if (ticket.state !== ActionTicketState.PENDING) return ticket.status;
    if (ticket.refused) return `No ticket in ${tracker} yet`;
    return ticket.key ? `Looking it up in ${tracker}…` : `Opening a ticket in ${tracker}…`;
  });
</script>

<small>
  {#if ticket.url}
    <a class="link" href={ticket.url} target="_blank" rel="noreferrer">{ticket.key}</a>
  {:else}
    {ticket.key}
  {/if}
  {ticket.key && note ? '·' : ''}
  <bdi>{note}</bdi>
</small>
{#if ticket.problem}
  <small class="warn"><bdi>{ticket.problem[0].toUpperCase() + ticket.problem.slice(1)}</bdi></small>
{:else if ticket.assigneeProblem && ticket.state === ActionTicketState.LINKED}
  <small>Not assigned to its owner: <bdi>{ticket.assigneeProblem}</bdi></small>
{/if}
{#if ticket.sharingWarning}<small class="warn"><bdi>{ticket.sharingWarning}</bdi></small>{/if}

<style>
  small {
    display: block;
    overflow-wrap: anywhere;
  }
</style>
