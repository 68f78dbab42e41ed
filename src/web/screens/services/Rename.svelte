<!-- Changes a service's ID. -->
<script lang="ts">
  import Dialog from '../../parts/Dialog.svelte';
  import { resourceName } from '../../shell/names.svelte';
  import { go } from '../../shell/router.svelte';
  import { services } from './stages';

  const { name, onclose }: { name: string; onclose: () => void } = $props();
  let newName = $state('');

  async function submit() {
    const { service } = await services.renameService({ name, newName: newName.trim() });
    go(`/services/${service!.name}`, true);
  }
</script>

<Dialog title="Change the ID of {resourceName('service', name)}" verb="Rename service" {submit} {onclose}>
  <label>New ID <input bind:value={newName} required autocapitalize="none" spellcheck="false" /></label>
  <p>
    The service keeps its integration keys, alerts and history. Its heartbeats, probes and alert rules follow. If you
    use <code data-technical>watchfire apply</code>, change the ID in your files too.
  </p>
</Dialog>
