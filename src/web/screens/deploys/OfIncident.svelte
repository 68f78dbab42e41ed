<!-- Recent changes of an incident's services and their dependencies. -->
<script lang="ts">
  import type { GetBriefResponse } from '$proto/incident_pb';
  import { deploysOf } from './deploys';
  import List from './List.svelte';

  const { brief }: { brief: GetBriefResponse } = $props();
</script>

<section class="card" aria-label="Recent deploys">
  <header>
    <h2>Recent deploys</h2>
    <small class="end">From 24 hours before</small>
  </header>
  {#if brief.changes.length}<List
      changes={deploysOf(brief)}
      alert={brief.alerts.length ? 'the first alert' : 'the incident'}
    />
  {:else}<p class="body dim">No deploy of the affected services or their dependencies was reported.</p>{/if}
</section>
