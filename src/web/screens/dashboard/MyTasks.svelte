<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- The viewer's open tasks in all incidents. -->
<script lang="ts">
  import { incidents } from '../../api/cluster';
  import { roomOf } from '../../api/incident';
  import { query } from '../../api/live';

  const SHOWN = 5;
  const EVENTS = ['task', 'stateChanged', 'updated', 'privacy'];
  const answer = query(
    () => incidents.listAssignedTasks({}),
    ({ what }) => EVENTS.includes(what.case ?? ''),
  );
  const tasks = $derived($answer.data?.tasks ?? []);
  let all = $state(false);
</script>

{#if tasks.length}
  <section class="card">
    <header>
      <h2>Your tasks</h2>
      <span class="count">{tasks.length}{$answer.data?.nextPageToken ? '+' : ''}</span>
    </header>
    <ul class="list">
      {#each all ? tasks : tasks.slice(0, SHOWN) as { incidentId, incidentTitle, task }, i (i)}
        <li>
          <a class="grow" href="{roomOf(incidentId)}?tab=tasks" data-row>
            <b class="two"><bdi>{task?.title}</bdi></b><small>{incidentId} · <bdi>{incidentTitle}</bdi></small>
          </a>
        </li>
      {/each}
    </ul>
    {#if !all && tasks.length > SHOWN}
      <footer><button class="link" onclick={() => (all = true)}>Show {tasks.length - SHOWN} more</button></footer>
    {/if}
  </section>
{/if}
