<!-- One incident: what is known, what is due next, its timeline and its responders. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { overview } from '../api/cluster';
  import { briefOf, idOf, isLocked, roomOf, stateOf } from '../api/incident';
  import { link } from '../api/link';
  import Problem from '../parts/Problem.svelte';
  import Title from '../parts/Title.svelte';
  import { go } from '../shell/router.svelte';
  import Incident from './room/Incident.svelte';

  const { name }: { name: string } = $props();
  const id = idOf(untrack(() => name)),
    answer = briefOf(id);
  const brief = $derived($answer.data);

  // A provisional number leads to the permanent number.
  $effect(() => {
    if (brief?.incident && brief.incident.id !== id) go(roomOf(brief.incident.id) + location.search, true);
  });

  // Without a quorum, no event announces a post, an offer, a responder request or its answer.
  $effect(() => {
    const timer = setInterval(() => {
      if (link.value.state === 'no quorum' && !document.hidden) for (const read of [answer, overview]) read.reload();
    }, 3000);
    return () => clearInterval(timer);
  });
</script>

<Title text="{brief?.incident ? `${stateOf(brief.incident)} · ` : ''}{id}" />

{#if brief?.incident && isLocked(brief.incident)}
  {#await import('./room/Locked.svelte') then { default: Locked }}<Locked {brief} incident={brief.incident} />{:catch}
    <Problem text="This incident is private." />{/await}
{:else if brief?.incident}
  <Incident {brief} incident={brief.incident} reload={answer.reload} />
{:else}
  <main class="page">
    <h1>{id}</h1>
    <Problem text={$answer.error} />
  </main>
{/if}
