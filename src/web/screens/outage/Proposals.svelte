<!-- The dependencies that outages have revealed. -->
<script lang="ts">
  import type { DependencyProposal } from '$proto/service_pb';
  import Proposal from './Proposal.svelte';

  const { proposals }: { proposals: DependencyProposal[] } = $props();
  const FIRST = 5;
  let expanded = $state(false);
</script>

{#if proposals.length}
  <section class="card" aria-label="Proposed dependencies">
    <header>
      <div class="grow">
        <h2>Proposed dependencies</h2>
        <small>
          With a dependency, the next such outage wakes fewer people. Nothing changes until its owner adds it.
        </small>
      </div>
    </header>
    <ul class="list top">
      {#each expanded ? proposals : proposals.slice(0, FIRST) as proposal (`${proposal.service} ${proposal.dependsOn}`)}
        <Proposal {proposal} />
      {/each}
    </ul>
    {#if !expanded && proposals.length > FIRST}
      <footer>
        <button class="compact" onclick={() => (expanded = true)}>Show {proposals.length - FIRST} more</button>
      </footer>
    {/if}
  </section>
{/if}
