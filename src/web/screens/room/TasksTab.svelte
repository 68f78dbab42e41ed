<!-- An incident's work in one list. The brief shows only <Tasks>, which keeps post-mortems out of its first load. -->
<script lang="ts">
  import type { GetBriefResponse, Incident, Task } from '$proto/incident_pb';
  import type { Event } from '$proto/log_pb';
  import { ActionState, PostmortemService, type Action } from '$proto/postmortem_pb';
  import { client, reasonOf } from '../../api/client';
  import { roomOf } from '../../api/incident';
  import { query } from '../../api/live';
  import { localDate, moment } from '../../api/time';
  import Icon from '../../parts/Icon.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { Sending } from '../../parts/sending.svelte';
  import { setDone } from '../review/finish';
  import { addAction, editAction, setDueDate } from '../review/questions';
  import { actionOwner, actionStatus } from '../review/status';
  import Ticket from '../review/Ticket.svelte';
  import type { Ask } from './command';
  import Menu from './Menu.svelte';
  import Tasks from './Tasks.svelte';
  import { dueText } from '../review/due';

  const { brief, incident, events, ask }: { brief: GetBriefResponse; incident: Incident; events: Event[]; ask?: Ask } =
    $props();
  const postmortems = client(PostmortemService),
    sending = new Sending();
  // Action items belong to the post-mortem, which resolving the incident creates.
  const answer = query(
    () =>
      postmortems.getPostmortem({ incidentId: incident.id }).catch((error: unknown) => {
        if (!['NO_POSTMORTEM', 'PRIVATE_INCIDENT'].includes(reasonOf(error))) throw error;
        return null;
      }),
    ({ incidentId }) => incidentId === incident.id,
  );
  const postmortem = $derived($answer.data?.postmortem);
  const kinds = $derived([
    { label: 'Task', run: () => ask?.((q) => q.addTask(incident)) },
    { label: 'Vendor ticket', run: () => ask?.((q) => q.addTicket(incident)) },
    ...(postmortem ? [{ label: 'Action item', run: () => ask?.(() => addAction(incident)) }] : []),
  ]);

  function toggle(click: MouseEvent, action: Action): void {
    click.preventDefault();
    void sending.run(() => setDone(action, action.state !== ActionState.OPEN));
  }
  const setDue = (task: Task): unknown => ask?.(() => setDueDate(incident, { ...task, taskNumber: task.number }));
</script>

{#snippet add()}
  {#if ask}<Menu class="compact end" actions={kinds}><Icon name="plus" />Add</Menu>{/if}
{/snippet}

{#snippet rows()}
  {#if incident.duplicateOf}
    <li>
      <span>
        This incident was merged. Its open tasks moved to
        <a class="link" href="{roomOf(incident.duplicateOf)}?tab=tasks">{incident.duplicateOf}</a>.
      </span>
    </li>
  {/if}
  {#each postmortem?.actions ?? [] as action (action.number)}
    {const closed = $derived(action.state !== ActionState.OPEN)}
    {const { text, tone } = $derived(actionStatus(action))}
    <li>
      <div class={['check grow', { dim: closed }]}>
        <label class="box">
          <input
            type="checkbox"
            aria-label="Done: {action.title}"
            checked={action.state === ActionState.DONE}
            disabled={!ask}
            onclick={(click) => toggle(click, action)}
          />
        </label>
        <span class="grow">
          <bdi class={{ closed }}>{action.title}</bdi>
          {#if action.overdue}<span class={['badge', tone]}>{text}</span>{/if}
          <small>
            {action.taskNumber ? `Task ${action.taskNumber}` : 'Action item'} · <bdi>{actionOwner(action)}</bdi> · {closed
              ? text
              : 'Due'}
            {closed ? localDate(moment(action.closedAt)) : dueText(action)}
          </small>
          {#if action.ticket}<Ticket ticket={action.ticket} />{/if}
        </span>
      </div>
      {#if ask}<div>
          <button class="compact" aria-label="Edit: {action.title}" onclick={() => ask(() => editAction(action))}>
            Edit
          </button>
        </div>{/if}
    </li>
  {/each}
{/snippet}

<Problem text={sending.error || $answer.error} />
<Tasks
  {brief}
  {incident}
  {events}
  {ask}
  {add}
  inRows={postmortem?.actions.map(({ taskNumber }) => taskNumber)}
  setDue={postmortem && ask ? setDue : undefined}
  rows={incident.duplicateOf || postmortem?.actions.length ? rows : undefined}
/>

<style>
  .check {
    gap: 0.75rem;
  }
  .box {
    display: grid;
    flex: none;
    margin: -0.75rem;
    padding: 0.75rem;
  }
  .closed {
    text-decoration: line-through;
  }
  div {
    align-self: center;
  }
</style>
