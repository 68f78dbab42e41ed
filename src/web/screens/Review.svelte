<!-- The post-mortem of an incident. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { PagerAction } from '$proto/alert_pb';
  import { PostmortemService } from '$proto/postmortem_pb';
  import { client, reasonOf } from '../api/client';
  import { briefOf, idOf, roomOf } from '../api/incident';
  import { query } from '../api/live';
  import Empty from '../parts/Empty.svelte';
  import PageHead from '../parts/PageHead.svelte';
  import Problem from '../parts/Problem.svelte';
  import { me } from '../shell/who.svelte';
  import Paper from './review/Paper.svelte';

  let { name }: { name: string } = $props();
  const id = idOf(untrack(() => name)),
    brief = briefOf(id);
  const answer = query(
    () =>
      client(PostmortemService)
        .getPostmortem({ incidentId: id, withAlerts: true, withTasks: true })
        .catch((error) => {
          if (reasonOf(error) !== 'NO_POSTMORTEM') throw error;
          return null;
        }),
    ({ incidentId, what }) =>
      incidentId === id ||
      (what.case === 'pager' && [PagerAction.NOTED, PagerAction.RESOLVED].includes(what.value.action)),
  );
</script>

<main class="page">
  {#if $answer.data && $brief.data?.incident && me.name}
    <Paper response={$answer.data} incident={$brief.data.incident} />
  {:else}
    <PageHead title="Post-mortem of {id}" parent={['Post-mortems', '/postmortems']} />
    <Problem text={$answer.error ?? $brief.error} />
    {#if $answer.data === null}
      <div class="card">
        <Empty of={$answer} title="No post-mortem yet" text="Resolving the incident creates it.">
          <a class="button" href={roomOf(id)}>View incident</a>
        </Empty>
      </div>
    {/if}
  {/if}
</main>

<style>
  main {
    max-width: 57rem;
  }
</style>
