<!-- Changes a service's ID. -->
<script lang="ts">
  import Dialog from '../../parts/Dialog.svelte';
  import { go } from '../../shell/router.svelte';
  import { services } from './stages';

  const { name, onclose }: { name: string; onclose: () => void } = $props();
  let newName = $state('');

  async function submit() {
    const { service } = await services.renameService({ name, newName: newName.trim() });
    go(`/services/${service!.name}`, true);
  }
</script>

<Dialog title="Rename {name}" verb="Rename service" {submit} {onclose}>
  <label>New ID <input bind:value={newName} required autocapitalize="none" spellcheck="false" /></label>
  <p>
    The service keeps its integration keys, alerts and history. Its heartbeats, probes and alert rules follow. If you
    use <code>watchfire apply</code>, change the name in your files too.
  </p>
</Dialog>
