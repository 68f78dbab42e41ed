<!-- A row of an incident's facts. -->
<script lang="ts">
  import type { GetBriefResponse } from '$proto/incident_pb';
  import { roomOf } from '../../api/incident';
  import { moment, wallClock } from '../../api/time';
  import { deploysOf } from './deploys';

  const { brief }: { brief: GetBriefResponse } = $props();
  const last = $derived(deploysOf(brief).at(0));
</script>

{#if last}
  <dt>Last deploy</dt>
  <dd>
    <a href="{roomOf(brief.incident!.id)}?tab=deploys"><bdi>{last.serviceName}</bdi>, {wallClock(moment(last.at))}</a>
  </dd>
{/if}
