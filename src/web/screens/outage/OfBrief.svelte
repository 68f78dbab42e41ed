<!-- The outage panel, from an incident's brief. -->
<script lang="ts">
  import type { GetBriefResponse } from '$proto/incident_pb';
  import Panel from './Panel.svelte';

  const { brief, onchange }: { brief: GetBriefResponse; onchange: () => void } = $props();
</script>

<Panel
  incident={brief.incident!}
  summary={brief.outageSummary}
  holds={brief.placeHolds}
  outages={brief.outages}
  {onchange}
/>
