<!-- What has to be done so that it does not happen again. -->
<script lang="ts">
  import { ActionState, PostmortemService, type Action, type Postmortem } from '$proto/postmortem_pb';
  import { client, revisionOf } from '../../api/client';
  import { localDate, moment } from '../../api/time';
  import Icon from '../../parts/Icon.svelte';
  import Person from '../../parts/Person.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { Sending } from '../../parts/sending.svelte';
  import { me } from '../../shell/who.svelte';
  import { actionStatus } from './status';

  let { postmortem, add, edit }: { postmortem: Postmortem; add: () => void; edit: (action: Action) => void } = $props();
  const sending = new Sending();

  const finish = (action: Action, { incidentId, number } = action) =>
    sending.run(() => client(PostmortemService).updateAction({ incidentId, readSeq: revisionOf(action), action: { number, state: ActionState.DONE }, updateMask: { paths: ['state'] } }));
</script>

<section class="stack tight" aria-label="Action items">
  <div class="row">
    <h2 class="grow">Action items</h2>
    {#if me.responds}<button class="compact" onclick={add}><Icon name="plus" />Add action item</button>{/if}
  </div>
  <ul>
    {#each postmortem.actions as action (action.number)}
      {const open = $derived(action.state === ActionState.OPEN)}
      {const { text, tone } = $derived(actionStatus(action))}
      <li class="row wrap">
        <div class="grow">
          <bdi>{action.title}</bdi> <span class={['badge', tone]}>{text}</span>
          <small><Person user={action.owner} quiet /> · {open ? 'Due' : 'Closed'} {localDate(moment(open ? action.dueAt : action.closedAt))}</small>
        </div>
        {#if me.responds}
          <div class="actions">
            {#if open}<button class="compact" aria-label="Done: {action.title}" onclick={() => finish(action)}>Done</button>{/if}
            <button class="compact plain" aria-label="Edit: {action.title}" onclick={() => edit(action)}>Edit</button>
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
  li { padding-block: .625rem; border-top: 1px solid var(--line); }
  li:last-child { padding-bottom: 0; }
  li .grow { flex-basis: 14rem; }
</style>
