<!-- Renames a component, or moves the subscribers and posts of a removed one to another. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { SiteService, type Site } from '$proto/site_pb';
  import { client } from '../../api/client';
  import Dialog from '../../parts/Dialog.svelte';

  const { site, onclose }: { site: Site; onclose: () => void } = $props();
  const names = untrack(() => [...(site.condition?.missingComponents.map(({ name }) => name) ?? []), ...site.groups]);
  let name = $state(names[0]),
    newName = $state('');

  const submit = () => client(SiteService).renameComponent({ name, newName: newName.trim() });
</script>

<Dialog title="Rename a component" verb="Rename component" {submit} {onclose}>
  <label>
    Component <select bind:value={name}>
      {#each names as value (value)}<option {value}>{value}</option>{/each}
    </select>
  </label>
  <label>New name <input bind:value={newName} required dir="auto" /></label>
  <p>The component keeps its subscribers, posts and uptime.</p>
</Dialog>
