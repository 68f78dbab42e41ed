<!-- Draws what a service depends on above it, and what depends on it below. Proposed dependencies follow. -->
<script lang="ts">
  import type { DependencyNode } from '$proto/service_pb';
  import { query } from '../../api/live';
  import { changes } from '../../api/words';
  import Problem from '../../parts/Problem.svelte';
  import Proposals from '../outage/Proposals.svelte';
  import DependencyLayer from './DependencyLayer.svelte';
  import { services } from './stages';

  const { service, manages }: { service: string; manages: boolean } = $props();
  const answer = query(
    () => services.getDependencies({ service }),
    (event) => event.what.case === 'pager' || changes('service')(event),
    30_000,
  );
  const all = $derived($answer.data?.services ?? []);
  const layers = $derived(
    (
      [
        ['Depends indirectly on', (distance) => distance > 1],
        ['Depends on', (distance) => distance === 1],
        ['', (distance) => distance === 0],
        ['Needed by', (distance) => distance === -1],
        ['Needed indirectly by', (distance) => distance < -1],
      ] satisfies [string, (distance: number) => boolean][]
    )
      .map(([title, fits]) => ({ title, nodes: all.filter(({ distance }: DependencyNode) => fits(distance)) }))
      .filter(({ nodes }) => nodes.length),
  );
</script>

<Problem text={$answer.error} />
{#if $answer.data}
  <Proposals proposals={$answer.data.proposals} />
  <section class="card" aria-label="Dependencies">
    <header>
      <h2 class="grow">Dependencies</h2>
      {#if manages}<a class="button compact" href="/services/{service}/edit">Edit</a>{/if}
    </header>
    {#if all.length > 1}
      <div class="body">
        {#each layers as { title, nodes }, i (title)}
          {#if i}
            <svg viewBox="0 0 12 24" aria-hidden="true"><path d="M6 24V2M1.5 7L6 2l4.5 5" /></svg>
          {/if}
          <DependencyLayer {title} {nodes} {all} />
        {/each}
      </div>
      <footer>
        Arrows point to what a service needs. While somebody works on its alert, the services below it wait.
        {$answer.data.incomplete ? `Only the nearest ${all.length} services are shown.` : ''}
      </footer>
    {:else}
      <p class="body dim">
        This service depends on no other, and none depends on it. With dependencies, an outage wakes only the people who
        can fix it.
      </p>
    {/if}
  </section>
{/if}

<style>
  svg {
    display: block;
    width: 0.75rem;
    height: 1.5rem;
    margin-inline: auto;
    fill: none;
    stroke: var(--edge);
    stroke-width: 1.5;
  }
</style>
