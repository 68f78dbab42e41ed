<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- The viewer's open tasks in all incidents. -->
<script lang="ts">
  import { incidents } from '../../api/cluster';
  import { roomOf } from '../../api/incident';
  import { query } from '../../api/live';
  import { utcDate } from '../../api/time';
  import Problem from '../../parts/Problem.svelte';
  import { Sending } from '../../parts/sending.svelte';
  import { me } from '../../shell/who.svelte';

  const SHOWN = 5;
  const EVENTS = ['task', 'action', 'stateChanged', 'updated', 'privacy'];
  const answer = query(
    () => incidents.listAssignedTasks({}),
    ({ what }) => EVENTS.includes(what.case ?? ''),
  );
  const sending = new Sending();
  // What is overdue comes first.
  const tasks = $derived(($answer.data?.tasks ?? []).toSorted((a, b) => +!!b.task?.overdue - +!!a.task?.overdue));
  const finish = (incidentId: string, number = 0): unknown =>
    sending.run(() => incidents.updateTask({ incidentId, task: { number, closed: true } }));
  let all = $state(false);
</script>

{#if tasks.length}
  <section class="card">
    <header>
      <h2>Your tasks</h2>
      <span class="count">{tasks.length}{$answer.data?.nextPageToken ? '+' : ''}</span>
    </header>
    <Problem text={sending.error} />
    <ul class="list">
      {#each all ? tasks : tasks.slice(0, SHOWN) as { incidentId, incidentTitle, task } (`${incidentId} ${task?.number}`)}
        <li>
          <a class="grow" href="{roomOf(incidentId)}?tab=tasks" data-row>
            <b class="two"><bdi>{task?.title}</bdi></b><small>
              {#if task?.dueDate}{task.overdue ? 'Overdue since' : 'Due'} {utcDate(Date.parse(task.dueDate))} ·{/if}
              {incidentId} · <bdi>{incidentTitle}</bdi>
            </small>
          </a>
          {#if me.responds}<button
              class="compact"
              aria-label="Done: {task?.title}"
              onclick={() => finish(incidentId, task?.number)}
            >
              Done
            </button>{/if}
        </li>
      {/each}
    </ul>
    {#if !all && tasks.length > SHOWN}
      <footer><button class="link" onclick={() => (all = true)}>Show {tasks.length - SHOWN} more</button></footer>
    {/if}
  </section>
{/if}

<style>
  .list > li {
    flex-wrap: nowrap;
    align-items: center;
  }
  .list > li > button {
    flex: none;
    margin-left: 0;
  }
</style>
