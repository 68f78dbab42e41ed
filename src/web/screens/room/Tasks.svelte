<!-- An incident's tasks and vendor tickets, in one list. Without `ask` they cannot be changed. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { GetBriefResponse, Incident, Task } from '$proto/incident_pb';
  import type { Event } from '$proto/log_pb';
  import { incidents } from '../../api/cluster';
  import { duration, moment, now, utcDate } from '../../api/time';
  import Avatar from '../../parts/Avatar.svelte';
  import Icon from '../../parts/Icon.svelte';
  import None from '../../parts/None.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { Sending } from '../../parts/sending.svelte';
  import { nameOf } from '../../shell/who.svelte';
  import type { Ask } from './command';
  import { noteAssignment, unnotified } from './unnotified.svelte';

  interface Props {
    brief: GetBriefResponse;
    incident: Incident;
    events: Event[]; // they have the tasks that are done
    ask?: Ask;
    add?: Snippet; // the header's button
    rows?: Snippet; // further list items
    inRows?: number[]; // the tasks that those show, because they have a due date
    setDue?: (task: Task) => unknown;
  }
  const { brief, incident, events, ask, add, rows, inRows = [], setDue }: Props = $props();
  const sending = new Sending();
  // A task's newest event counts, because a closed task can be reopened.
  const newest = $derived(
    new Map(events.flatMap(({ what }) => (what.case === 'task' ? [[what.value.number, what.value] as const] : []))),
  );
  const tasks = $derived(
    [
      ...brief.tasks,
      ...[...newest.values()].filter(({ closed, number }) => closed && !brief.tasks.some((t) => t.number === number)),
    ].filter(({ number }) => !inRows.includes(number)),
  );
  const untold = $derived(unnotified.incidentId === incident.id ? unnotified.task : undefined);

  // The box changes when the cluster has closed or reopened the task.
  function toggle(click: MouseEvent, { number, closed }: Task) {
    click.preventDefault();
    void sending.run(() =>
      incidents
        .updateTask({ incidentId: incident.id, task: { number, closed: !closed }, updateMask: { paths: ['closed'] } })
        .then(noteAssignment(incident.id)),
    );
  }
</script>

{#snippet owner(user: string)}<Avatar mini {user} /><bdi>{nameOf(user)}</bdi>{/snippet}

<section class="card">
  <header>
    <h2>Tasks</h2>
    {@render add?.()}
  </header>
  <Problem text={sending.error} />
  {#if untold}
    <p class="notice warn" role="status">
      <span><bdi>{nameOf(untold.owner)}</bdi> could not be notified of task {untold.number}. Tell them yourself.</span>
    </p>
  {/if}
  <ul class="list top">
    {#each tasks as task (task.number)}
      <li>
        <div class={['check grow', { dim: task.closed }]}>
          <label class="box">
            <input
              type="checkbox"
              aria-label="Done: {task.title}"
              checked={task.closed}
              disabled={!ask}
              onclick={(click) => toggle(click, task)}
            />
          </label>
          <span class="grow">
            <bdi class={{ done: task.closed }}>{task.title}</bdi>
            <small>
              Task {task.number}
              {#if task.dueDate}· Due {utcDate(Date.parse(task.dueDate))}
              {:else if setDue && !task.closed}·
                <button class="link" aria-label="Set due date: {task.title}" onclick={() => setDue(task)}>
                  Set due date
                </button>
              {/if}
              {#if task.closed && ask}·
                <button class="link" aria-label="Reopen: {task.title}" onclick={(click) => toggle(click, task)}>
                  Reopen
                </button>
              {/if}
            </small>
          </span>
        </div>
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
    {/each}
    {#each brief.vendorTickets as ticket, i (i)}
      {const title = $derived(`${ticket.vendor} ${ticket.ticket}`)}
      <li>
        <Icon name="ticket" />
        <div class="grow">
          {#if ticket.url}<a class="link" href={ticket.url} target="_blank" rel="noreferrer">
              <bdi>{title}</bdi>
            </a>{:else}<bdi>{title}</bdi>{/if}
          <small>
            Vendor ticket · <bdi>{ticket.state}</bdi> for {duration($now - moment(ticket.updatedAt))} · Opened by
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
    {/each}
    {@render rows?.()}
    {#if !tasks.length && !brief.vendorTickets.length && !rows}<li class="dim">
        <None>No tasks, vendor tickets or action items yet.</None>
      </li>{/if}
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
  .check {
    gap: 0.75rem;
  }
  .box {
    display: grid;
    flex: none;
    margin: -0.75rem;
    padding: 0.75rem;
  }
  .notice {
    margin: var(--s3);
  }
  .done {
    text-decoration: line-through;
  }
</style>
