<!-- The heartbeats, probes, health metrics and provider tests whose alerts a silence would cover. -->
<script lang="ts">
  import type { SilencedMonitors } from '$proto/common_pb';
  import { nouns } from '$proto/kind_nouns';
  import type { ResourceKind } from '$proto/kind_paths';
  import { word } from '../../api/words';
  import { kindPath } from '../../forms/resource';
  import Name from '../../parts/Name.svelte';

  const { silenced }: { silenced?: SilencedMonitors } = $props();
  const labelOf = (kind: ResourceKind) => (kind === 'provider' ? 'Test of provider' : word(nouns[kind].toUpperCase()));
  const shown = $derived(silenced?.monitors.slice(0, 10) ?? []);
</script>

{#if silenced}
  <div class="notice warn">
    <div class="stack tight grow">
      {#if shown.length}<p><b>These would page nobody while the silence is active:</b></p>{/if}
      {#each shown as { kind, name } (`${kind}/${name}`)}
        {const of = $derived(kind as ResourceKind)}
        <p>{labelOf(of)} <a class="link" href={kindPath(of, name)}><Name kind={of} id={name} /></a></p>
      {/each}
      {#if silenced.total > shown.length}<p>And {silenced.total - shown.length} more.</p>{/if}
      {#if silenced.incomplete}<p>There are too many heartbeats and probes to check them all.</p>{/if}
    </div>
  </div>
{/if}
