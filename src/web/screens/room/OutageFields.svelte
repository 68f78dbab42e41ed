<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- When an outage really began and ended. -->
<script lang="ts">
  import type { GetBriefResponse } from '$proto/incident_pb';
  import { outageEnd, outageStart, outageTimes } from './outage';
  import OutageTimeField from './OutageTimeField.svelte';

  interface Props {
    brief: GetBriefResponse;
    ended: boolean;
    initial?: { start: number; end: number }; // in place of the shown and the proposed times
    onchange: (times: ReturnType<typeof outageTimes>) => void;
  }
  const { brief, ended, initial, onchange }: Props = $props();
  const keepShown = $derived(brief.statusOutageSet);
  let start = $state(0),
    end = $state(0);
  $effect(() => onchange(outageTimes(start, ended ? end : 0)));
</script>

<div>
  <OutageTimeField
    label="Started"
    time={outageStart(brief)}
    {keepShown}
    initial={initial?.start}
    onchange={(ms) => (start = ms)}
  />
  {#if ended}<OutageTimeField
      label="Ended"
      time={outageEnd(brief)}
      {keepShown}
      initial={initial?.end}
      onchange={(ms) => (end = ms)}
    />{/if}
</div>

<style>
  div {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 14rem), 1fr));
    align-items: start;
    gap: var(--s3) var(--s4);
  }
</style>
