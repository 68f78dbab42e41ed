<!-- The keys that work on this screen. -->
<script lang="ts">
  import Dialog from '../parts/Dialog.svelte';
  import { actions, keys, switchKeys } from './actions.svelte';

  let { onclose }: { onclose: () => void } = $props();
  const bound = actions().filter(({ key }, i, all) => key && all.findIndex((other) => other.key === key) === i);
  const rows = [{ key: 'Ctrl K', label: 'Search' }, { key: 'j k', label: 'Next and previous row; Enter opens it' }, ...bound];
</script>

<Dialog title="Keyboard shortcuts" {onclose}>
  <dl>{#each rows as { key, label } (key)}<dt><kbd>{key}</kbd></dt><dd>{label}</dd>{/each}</dl>
  <p><label class="tick"><input type="checkbox" checked={keys.on} onchange={switchKeys}> Enable single-key shortcuts</label></p>
  <p><a href="/docs/README.md" target="_blank">Open the manual</a></p>
</Dialog>

<style>
  dl { display: grid; grid-template-columns: 4rem 1fr; gap: var(--s1) var(--s3); }
  kbd { display: inline !important; }
</style>
