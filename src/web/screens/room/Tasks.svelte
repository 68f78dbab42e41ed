<!-- An incident's tasks and vendor tickets. Without `ask` they cannot be changed. -->
<script lang="ts">
  import type { GetBriefResponse, Incident, Task } from '$proto/incident_pb';
  import type { Event } from '$proto/log_pb';
  import { incidents } from '../../api/cluster';
  import { duration, moment, now } from '../../api/time';
  import Avatar from '../../parts/Avatar.svelte';
  import Icon from '../../parts/Icon.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { Sending } from '../../parts/sending.svelte';
  import { nameOf } from '../../shell/who.svelte';
  import type { Ask } from './command';

  interface Props {
    brief: GetBriefResponse;
    incident: Incident;
    events: Event[]; // they have the tasks that are done
    ask?: Ask;
  }
  const { brief, incident, events, ask }: Props = $props();
  const sending = new Sending();
  const done = $derived(events.flatMap(({ what }) => (what.case === 'task' && what.value.closed ? [what.value] : [])));
  const tasks = $derived(
    [...new Map([...brief.tasks, ...done].map((task) => [task.number, task])).values()].sort(
      (a, b) => +a.closed - +b.closed,
    ),
  );

  // The box is ticked when the cluster has closed the task.
  function close(click: MouseEvent, { number }: Task) {
    click.preventDefault();
    void sending.run(() =>
      incidents.updateTask({
        incidentId: incident.id,
        task: { number, closed: true },
        updateMask: { paths: ['closed'] },
      }),
    );
  }
</script>

{#snippet owner(user: string)}<Avatar mini {user} /><bdi>{nameOf(user)}</bdi>{/snippet}

<section class="card">
  <header>
    <h2>Tasks</h2>
    <span class="count">{brief.tasks.length} open</span>
    {#if ask}<button class="compact end" onclick={() => ask((q) => q.addTask(incident))}>
        <Icon name="plus" />Add task
      </button>{/if}
  </header>
  <Problem text={sending.error} />
  <ul class="list top">
    {#each tasks as task (task.number)}
      <li>
        <label class={['check grow', { dim: task.closed }]}>
          <input
            type="checkbox"
            aria-label="Done: {task.title}"
            checked={task.closed}
            disabled={task.closed || !ask}
            onclick={(click) => close(click, task)}
          />
          <bdi class={{ done: task.closed }}>{task.title}</bdi>
        </label>
        {#if ask && !task.closed}
          <button
            class={['compact', task.owner ? 'plain' : 'add']}
            title="Assign this task"
            onclick={() => ask((q) => q.assignTask(incident, task))}
          >
            {#if task.owner}{@render owner(task.owner)}{:else}Assign{/if}
          </button>
        {:else if task.owner}<small class="row">{@render owner(task.owner)}</small>{/if}
      </li>
    {:else}
      <li class="dim">No tasks yet.</li>
    {/each}
  </ul>
</section>

<section class="card">
  <header>
    <h2>Vendor tickets</h2>
    <span class="count">{brief.vendorTickets.length}</span>
    {#if ask}<button class="compact end" onclick={() => ask((q) => q.addTicket(incident))}>
        <Icon name="plus" />Add ticket
      </button>{/if}
  </header>
  <ul class="list top">
    {#each brief.vendorTickets as ticket, i (i)}
      {const title = $derived(`${ticket.vendor} ${ticket.ticket}`)}
      <li>
        <span class="tile"><Icon name="ticket" /></span>
        <div class="grow">
          <b>
            {#if ticket.url}<a class="link" href={ticket.url} target="_blank" rel="noreferrer">
                <bdi>{title}</bdi>
              </a>{:else}<bdi>{title}</bdi>{/if}
          </b>
          <small>
            <bdi>{ticket.state}</bdi> for {duration($now - moment(ticket.updatedAt))} · Opened by
            <bdi>{nameOf(ticket.openedBy)}</bdi>
          </small>
        </div>
        {#if ask}<button
            class="compact"
            aria-label="Update: {ticket.ticket}"
            onclick={() => ask((q) => q.updateTicket(incident, ticket))}
          >
            Update
          </button>{/if}
      </li>
    {:else}
      <li class="dim">No vendor tickets yet.</li>
    {/each}
  </ul>
</section>

<style>
  .list > li {
    flex-wrap: wrap;
    align-items: center;
    row-gap: var(--s1);
  }
  .list > li > button {
    flex: 0 1 auto;
    margin-left: 0;
    white-space: normal;
  }
  .grow {
    flex-basis: 50%;
  }
  small.row {
    display: flex;
  }
  .done {
    text-decoration: line-through;
  }
</style>
