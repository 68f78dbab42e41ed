<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- A server that was cut off has brought back an outage that another incident had ended. Either commander can end it. -->
<script lang="ts">
  import type { Incident } from '$proto/incident_pb';
  import { roomOf, type Brief } from '../../api/incident';
  import type { Ask } from './command';

  interface Props {
    brief: Brief;
    incident: Incident;
    ask: Ask;
  }
  const { brief, incident, ask }: Props = $props();
  const twin = $derived(brief.possibleDuplicateOf);
</script>

<div class="notice warn">
  <p>
    <b>The status page shows this outage again, although <a href={roomOf(twin)}>{twin}</a> is resolved.</b>
    It was posted on a server that was cut off. If it is over, merge the two incidents. Otherwise post a status update.
  </p>
  {#if brief.actions.can('merge')}
    <button class="compact" onclick={() => ask((q) => q.merge(incident, twin))}>Merge into {twin}</button>
  {/if}
</div>
