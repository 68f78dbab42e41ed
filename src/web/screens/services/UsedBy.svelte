<!-- The resources that refer to a service. Other services are drawn in Dependencies.svelte. -->
<script lang="ts">
  import { query } from '../../api/live';
  import { referencesTo } from '../../forms/dependents';
  import Problem from '../../parts/Problem.svelte';

  const { service }: { service: string } = $props();
  const answer = query(
    () => referencesTo('service', service),
    ({ what }) => what.case === 'config',
  );
  const users = $derived($answer.data?.filter(({ href }) => !href?.startsWith('/services/')) ?? []);
</script>

<Problem text={$answer.error} />
{#if users.length}
  <section class="card">
    <header><h2>Used by</h2></header>
    <ul class="list">
      {#each users as { text, note, href }, i (i)}
        <li><a class="link grow" {href}>{text}</a><small>{note}</small></li>
      {/each}
    </ul>
  </section>
{/if}
