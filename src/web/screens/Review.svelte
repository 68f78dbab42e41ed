<!-- The post-mortem of an incident: a timeline of ticked events, three parts, actions. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { PostmortemService } from '$proto/postmortem_pb';
  import { client, reasonOf } from '../api/client';
  import { briefOf, idOf, roomOf } from '../api/incident';
  import { query } from '../api/live';
  import Problem from '../parts/Problem.svelte';
  import Title from '../parts/Title.svelte';
  import { me } from '../shell/who.svelte';
  import Paper from './review/Paper.svelte';

  let { name }: { name: string } = $props();
  const id = idOf(untrack(() => name)), brief = briefOf(id);
  const answer = query(
    () => client(PostmortemService).getPostmortem({ incidentId: id }).then(({ postmortem }) => postmortem, (error) => {
      if (reasonOf(error) !== 'NO_POSTMORTEM') throw error;
      return null;
    }),
    ({ incidentId }) => incidentId === id);
</script>

<Title text="Post-mortem · {id}" />

<main class="page">
  {#if $answer.data && $brief.data?.incident && me.name}
    <Paper postmortem={$answer.data} incident={$brief.data.incident} />
  {:else}
    <h1>Post-mortem of {id}</h1>
    <Problem text={$answer.error ?? $brief.error} />
    {#if $answer.data === null}<p>It begins when the incident is resolved. <a href={roomOf(id)}>Go to the room</a></p>{/if}
  {/if}
</main>
