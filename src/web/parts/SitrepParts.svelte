<!-- The four parts of a sitrep. -->
<script lang="ts" module>
  export const parts = [['whatIsBroken', 'What is broken'], ['impact', 'How far it reaches'], ['beingDone', 'What is being done'], ['who', 'Who is on it']] as const;
</script>

<script lang="ts">
  import type { Sitrep } from '$proto/incident_pb';
  import { moment, utc } from '../api/time';
  import { nameOf } from '../shell/who.svelte';

  let { sitrep }: { sitrep?: Sitrep } = $props();
</script>

{#if sitrep}
  <h2>Sitrep {sitrep.number} <small>{utc(moment(sitrep.postedAt))} UTC, <bdi>{nameOf(sitrep.postedBy?.name ?? '')}</bdi></small></h2>
  <dl class="parts">
    {#each parts as [part, label] (part)}<dt>{label}</dt><dd><bdi>{sitrep[part]}</bdi></dd>{/each}
  </dl>
{:else}
  <h2>Sitrep</h2>
  <p class="dim">None yet.</p>
{/if}
