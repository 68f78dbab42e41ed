<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- The outage's times as customers see them, and the dialog that corrects them. -->
<script lang="ts">
  import type { GetBriefResponse, Incident } from '$proto/incident_pb';
  import type { OutageTimes, StatusPost } from '$proto/status_pb';
  import { duration, moment, wallClock } from '../../api/time';
  import CorrectOutage from './CorrectOutage.svelte';

  interface Props {
    brief: GetBriefResponse;
    incident: Incident;
    shown: OutageTimes;
    interrupted: boolean; // so the status page's duration is less than the time from its start to its end
    unnamed: boolean; // no post names a component
    post?: StatusPost; // the correction is an edit of it; absent if the reader cannot correct the times
  }
  const { brief, incident, shown, interrupted, unnamed, post }: Props = $props();
  const start = $derived(moment(shown.startedAt)),
    end = $derived(moment(shown.endedAt));
  let correcting = $state(false);
</script>

<li>
  <p class="grow">
    {#if end && unnamed}
      Customers see an incident from {wallClock(start)} to {wallClock(end)}. No post names a component, so it lowers no
      uptime. To change that, edit the first post.
    {:else if end && interrupted}
      Customers see an incident from {wallClock(start)} to {wallClock(end)}. Its components were affected for only part
      of that time.
    {:else if end}
      Customers see an outage of <b>{duration(end - start)}</b>, from {wallClock(start)} to {wallClock(end)}.
    {:else}
      Customers see an ongoing {interrupted ? 'incident' : 'outage'} since {wallClock(start)}.
    {/if}
  </p>
  {#if post}<button class="compact" onclick={() => (correcting = true)}>Correct times</button>{/if}
  {#if correcting && post}<CorrectOutage {brief} {incident} {post} onclose={() => (correcting = false)} />{/if}
</li>
