<!-- Recently resolved incidents, and the review work that is due. -->
<script lang="ts">
  import type { GetOverviewResponse } from '$proto/incident_pb';
  import { roomOf } from '../../api/incident';
  import { age, moment, now } from '../../api/time';
  import { count } from '../../api/words';

  const { overview }: { overview: GetOverviewResponse } = $props();
  const { resolved, postmortemsOwed, actionsOverdue } = $derived(overview);
</script>

{#if resolved.length}
  <section class="card">
    <header><h2>Recently resolved</h2></header>
    <ul class="list">
      {#each resolved.slice(0, 5) as { id, title, resolvedAt } (id)}
        <li>
          <a class="grow" href={roomOf(id)} data-row>
            <b class="two"><bdi>{title}</bdi></b><small>{id} · {age($now - moment(resolvedAt))}</small>
          </a>
        </li>
      {/each}
    </ul>
    {#if postmortemsOwed || actionsOverdue}
      <footer>
        {#if postmortemsOwed}<a class="link" href="/postmortems?show=due">
            {count(postmortemsOwed, 'post-mortem')} due
          </a>{/if}
        {#if actionsOverdue}<a class="link fire" href="/actions?show=overdue">
            {count(actionsOverdue, 'action item')} overdue
          </a>{/if}
      </footer>
    {/if}
  </section>
{/if}
