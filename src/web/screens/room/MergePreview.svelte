<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- The end of the dialog that merges an incident: what moves, what customers will see, and the recipients. -->
<script lang="ts">
  import { IncidentService, type Incident } from '$proto/incident_pb';
  import { client } from '../../api/client';
  import Recipients from './Recipients.svelte';

  const { incident, into }: { incident: Incident; into: string } = $props();
  // Derived, so that only another choice asks again.
  const incidentId = $derived(incident.id),
    kept = $derived(into);
  const preview = $derived(kept ? client(IncidentService).previewMerge({ incidentId, into: kept }) : undefined);
</script>

<div class="stack tight" role="status">
  {#await preview then answer}
    {#if answer?.moves.length}
      <ul aria-label="What moves">
        {#each answer.moves as line, i (i)}<li><bdi>{line}</bdi></li>{/each}
      </ul>
    {/if}
    {#if answer?.effects.length}
      <p class="notice"><bdi>{answer.effects.join(' ')}</bdi></p>
    {/if}
  {:catch}
    <p class="dim">What moves, and what customers will see, could not be loaded.</p>
  {/await}
</div>
<Recipients incidentId={incident.id} drill={incident.drill} visibility={incident.visibility} />

<style>
  ul {
    padding-left: 1.25rem;
    list-style: disc;
    font-size: var(--small);
    overflow-wrap: anywhere;
  }
</style>
