<!-- What has to be done so that it does not happen again. -->
<script lang="ts">
  import type { Incident } from '$proto/incident_pb';
  import { ActionState, type Postmortem } from '$proto/postmortem_pb';
  import { TrackerService } from '$proto/tracker_pb';
  import { client } from '../../api/client';
  import { query } from '../../api/live';
  import { localDate, moment } from '../../api/time';
  import { changes } from '../../api/words';
  import Icon from '../../parts/Icon.svelte';
  import Person from '../../parts/Person.svelte';
  import Problem from '../../parts/Problem.svelte';
  import type { Questionnaire } from '../../parts/Questions.svelte';
  import { Sending } from '../../parts/sending.svelte';
  import { resourceName } from '../../shell/names.svelte';
  import { me } from '../../shell/who.svelte';
  import { actionStatus } from './status';
  import Ticket from './Ticket.svelte';
  import { dueText } from './due';
  import { setDone } from './finish';

  // Returns the function that opens a dialog.
  type Ask = (choose: (all: typeof import('./questions')) => Questionnaire | Promise<Questionnaire>) => () => unknown;

  let { postmortem, incident, ask }: { postmortem: Postmortem; incident: Incident; ask: Ask } = $props();
  const sending = new Sending();
  const trackers = query(() => client(TrackerService).listTrackers({ pageSize: 1 }), changes('tracker'));
</script>

<section class="stack tight" aria-label="Action items">
  <div class="row">
    <h2 class="grow">Action items</h2>
    {#if me.responds}<button class="compact" onclick={ask((all) => all.addAction(incident))}>
        <Icon name="plus" />Add action item
      </button>{/if}
  </div>
  <ul>
    {#each postmortem.actions as action (`${action.number} ${action.taskNumber}`)}
      {const open = $derived(action.state === ActionState.OPEN)}
      {const { text, tone } = $derived(actionStatus(action))}
      <li class="row wrap">
        <div class="grow">
          <bdi>{action.title}</bdi> <span class={['badge', tone]}>{text}</span>
          <small>
            {#if action.owner}<Person user={action.owner} quiet /> ·{/if}
            {#if action.team}Team <bdi>{resourceName('team', action.team)}</bdi> ·{/if}
            {!open ? 'Closed' : action.dueAt ? 'Due' : ''}
            {open ? dueText(action) : localDate(moment(action.closedAt))}
          </small>
          {#if action.ticket}<Ticket ticket={action.ticket} />{/if}
        </div>
        {#if me.responds}
          <div class="actions">
            {#if open}<button
                class="compact"
                aria-label="Done: {action.title}"
                onclick={() => sending.run(() => setDone(action, true))}
              >
                Done
              </button>{/if}
            {#if action.number}
              <button
                class="compact plain"
                aria-label="Edit: {action.title}"
                onclick={ask((all) => all.editAction(action))}
              >
                Edit
              </button>
            {:else if open}
              <button
                class="compact plain"
                aria-label="Set due date: {action.title}"
                onclick={ask((all) => all.setDueDate(incident, action))}
              >
                Set due date
              </button>
            {/if}
            {#if action.number && (action.ticket || $trackers.data?.trackers.length)}
              <button
                class="compact plain"
                aria-label="Ticket: {action.title}"
                onclick={ask((all) => all.changeTicket(action))}
              >
                Ticket
              </button>
            {/if}
          </div>
        {/if}
      </li>
    {:else}
      <li class="dim">No action items yet.</li>
    {/each}
  </ul>
  <Problem text={sending.error} />
</section>

<style>
  li {
    padding-block: 0.625rem;
    border-top: 1px solid var(--line);
  }
  li:last-child {
    padding-bottom: 0;
  }
  li .grow {
    flex-basis: 14rem;
  }
</style>
