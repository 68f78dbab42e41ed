<!-- What has to be done so that it does not happen again. -->
<script lang="ts">
  import { ActionState, PostmortemService, type Action, type Postmortem } from '$proto/postmortem_pb';
  import { client } from '../../api/client';
  import { numberOf } from '../../api/incident';
  import { DAY, clock, moment, utcDate, wire } from '../../api/time';
  import Mark from '../../parts/Mark.svelte';
  import Person from '../../parts/Person.svelte';
  import Problem from '../../parts/Problem.svelte';
  import type { Field, Questionnaire } from '../../parts/Questions.svelte';
  import { Sending } from '../../parts/sending.svelte';
  import { offer } from '../../shell/actions.svelte';
  import { me } from '../../shell/who.svelte';
  import { responders } from '../room/questions';

  let { postmortem, ask }: { postmortem: Postmortem; ask: (questions: Questionnaire) => void } = $props();
  const service = client(PostmortemService), sending = new Sending();
  const incidentId = $derived(postmortem.incidentId);
  const dayOf = (ms: number) => new Date(ms).toISOString().slice(0, 10);
  const endOf = (day: string) => wire(Date.parse(day) + DAY - 1000);
  const fields = (title: string, owner: string, due: number): Field[] =>
    [{ label: 'What is to be done', value: title }, { label: 'Who does it', choices: responders(), value: owner }, { label: 'By when', type: 'date', value: dayOf(due) }];

  const add = () => ask({ title: 'Add an action', verb: 'Add action', fields: fields('', me.name, clock() + 14 * DAY),
    submit: (title, owner, day) => service.addAction({ incidentId, action: { title, owner, dueAt: endOf(day) } }) });

  const change = (action: Action) => ask({
    title: `Action ${action.number}`, verb: 'Change action',
    fields: [...fields(action.title, action.owner, moment(action.dueAt)), { label: 'State', choices: [['1', 'Open'], ['2', 'Done'], ['3', 'Dropped']], value: `${action.state}` }],
    submit: (title, owner, day, state) => service.updateAction({ incidentId, action: { number: action.number, title, owner, dueAt: endOf(day), state: +state },
      updateMask: { paths: ['title', 'owner', 'state', ...(day === dayOf(moment(action.dueAt)) ? [] : ['due_at'])] } }),
  });

  const finish = (number: number) =>
    sending.run(() => service.updateAction({ incidentId, action: { number, state: ActionState.DONE }, updateMask: { paths: ['state'] } }));

  offer(() => [me.responds && { label: 'Add an action', key: 't', cli: `action add ${numberOf(incidentId)} TITLE --owner NAME --by TIME`, run: add }]);
</script>

<section>
  <h2>Actions</h2>
  <ul class="rows">
    {#each postmortem.actions as action (action.number)}
      {const open = $derived(action.state === ActionState.OPEN)}
      <li>
        <div>
          <bdi class={{ dim: !open }}>{action.title}</bdi><br>
          <small>
            <Person user={action.owner} />,
            {#if !open}{action.state === ActionState.DONE ? 'done' : 'dropped'} on {utcDate(moment(action.closedAt))}
            {:else if action.overdue}<span class="fire"><Mark shape="triangle" /> overdue since {utcDate(moment(action.dueAt))}</span>
            {:else}by {utcDate(moment(action.dueAt))}{/if}
          </small>
        </div>
        {#if me.responds}
          <small>{#if open}<button class="link" aria-label="Done: {action.title}" onclick={() => finish(action.number)}>Done</button>{/if}</small>
          <small><button class="link" aria-label="Change: {action.title}" onclick={() => change(action)}>Change</button></small>
        {/if}
      </li>
    {/each}
  </ul>
  <Problem text={sending.error} />
  {#if me.responds}<p class="more"><button class="link" onclick={add}>Add an action</button></p>{/if}
</section>

<style>
  .rows li { grid-template-columns: minmax(0, 1fr) auto auto; gap: var(--s4); }
  .rows li > div { white-space: normal; }
</style>
