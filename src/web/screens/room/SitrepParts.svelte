<!-- The four parts of a sitrep. -->
<script lang="ts" module>
  export const parts = [
    ['whatIsBroken', 'What is broken'],
    ['impact', 'Impact'],
    ['beingDone', 'What is being done'],
    ['who', 'Who is working on it'],
  ] as const;
</script>

<script lang="ts">
  import type { Sitrep } from '$proto/incident_pb';
  import Markdown from '../../parts/Markdown.svelte';

  // short: a phone shows only the impact, and a desktop the beginning of each part.
  const { sitrep, short = false }: { sitrep: Sitrep; short?: boolean } = $props();
</script>

<dl class={{ short }}>
  {#each parts as [part, label] (part)}
    <div class={{ wide: short && part !== 'impact' }}>
      <dt>{label}</dt>
      <dd><Markdown text={sitrep[part]} /></dd>
    </div>
  {/each}
  {#if sitrep.supportTickets}
    <div class={{ wide: short }}>
      <dt>Support tickets</dt>
      <dd>{sitrep.supportTickets}</dd>
    </div>
  {/if}
</dl>

<style>
  dl {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(max(min(100%, 16rem), 40%), 1fr));
    gap: var(--s3) var(--s6);
  }
  @media (min-width: 48rem) {
    .short dd > :global(*) {
      display: -webkit-box;
      overflow: hidden;
      -webkit-box-orient: vertical;
      -webkit-line-clamp: 2;
      line-clamp: 2;
    }
  }
  dt {
    color: var(--ink-2);
    font-size: var(--tiny);
  }
</style>
