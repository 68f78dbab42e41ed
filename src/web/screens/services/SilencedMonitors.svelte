<!-- The heartbeats, probes, health metrics and provider tests whose alerts a silence would suppress. -->
<script lang="ts">
  import type { SilencedMonitors } from '$proto/common_pb';
  import { itemPath } from '../../forms/resource';
  import Name from '../../parts/Name.svelte';
  import type { Kind } from '../../shell/names.svelte';

  const { silenced }: { silenced?: SilencedMonitors } = $props();
  const kinds: Record<string, [label: string, path: string] | undefined> = {
    heartbeat: ['Heartbeat', '/heartbeats'],
    probe: ['Probe', '/probes'],
    vital: ['Health metric', '/health-metrics'],
    provider: ['Test of provider', '/providers'],
  };
  const shown = $derived(silenced?.monitors.slice(0, 10) ?? []);
</script>

{#if silenced}
  <div class="notice warn">
    <div class="stack tight grow">
      {#if shown.length}<p><b>These would page nobody while the silence is active:</b></p>{/if}
      {#each shown as { kind, name } (`${kind}/${name}`)}
        {const [label, path] = $derived(kinds[kind] ?? [kind, `/${kind}s`])}
        <p>{label} <a class="link" href={itemPath(path, name)}><Name kind={kind as Kind} id={name} /></a></p>
      {/each}
      {#if silenced.total > shown.length}<p>And {silenced.total - shown.length} more.</p>{/if}
      {#if silenced.incomplete}<p>There are too many heartbeats and probes to check them all.</p>{/if}
    </div>
  </div>
{/if}
