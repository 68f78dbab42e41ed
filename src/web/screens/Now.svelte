<!-- The first page. -->
<script lang="ts">
  import { overview } from '../api/cluster';
  import Person from '../parts/Person.svelte';
  import Problem from '../parts/Problem.svelte';
</script>

<svelte:head><title>Now · Watchfire</title></svelte:head>

<main class="page">
  <h1 class="off">Now</h1>
  <Problem text={$overview.error} />
  <section>
    <h2>Open incidents</h2>
    {#each $overview.data?.open ?? [] as { incident } (incident!.id)}
      <p>{incident!.id} <bdi>{incident!.title}</bdi>: <Person user={incident!.commander} /></p>
    {/each}
  </section>
</main>
