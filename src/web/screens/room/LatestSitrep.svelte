<!-- The newest sitrep as a card that can be folded. -->
<script lang="ts">
  import type { Sitrep } from '$proto/incident_pb';
  import { moment, wallClock } from '../../api/time';
  import Icon from '../../parts/Icon.svelte';
  import { nameOf } from '../../shell/who.svelte';
  import SitrepParts from './SitrepParts.svelte';

  let { sitrep, short = false }: { sitrep: Sitrep; short?: boolean } = $props();
</script>

<details class="card sitrep" open>
  <summary class="row">
    <h2>Latest sitrep</h2>
    <small class="grow">
      {wallClock(moment(sitrep.postedAt))}
      <span class="wide">
        by <bdi>{nameOf(sitrep.postedBy?.name ?? '')}</bdi> · {sitrep.number ? `Sitrep ${sitrep.number}` : 'No quorum'}
      </span>
    </small>
    <Icon name="down" class="dim" />
  </summary>
  <div>
    <SitrepParts {sitrep} {short} />
    {#if short}<p class="you">
        <button class="link" onclick={() => (short = false)}>Show the full sitrep</button>
      </p>{/if}
  </div>
</details>

<style>
  summary {
    padding: var(--s3) var(--pad);
    outline-offset: -2px;
  }
  div {
    padding: 0 var(--pad) var(--s4);
  }
  p {
    margin-top: var(--s2);
    font-size: var(--small);
  }
</style>
