<!-- The manual, and the keys that work on this screen. -->
<script lang="ts">
  import Dialog from '../parts/Dialog.svelte';
  import Icon from '../parts/Icon.svelte';
  import { actions, keys, switchKeys } from './actions.svelte';
  import { documents } from './documents';

  let { onclose }: { onclose: () => void } = $props();
  const bound = actions().filter(({ key }, i, all) => key && all.findIndex((other) => other.key === key) === i);
  const rows = [{ key: 'Ctrl K', label: 'Search' }, { key: 'j k', label: 'Next and previous row; Enter opens it' }, ...bound];
</script>

<Dialog title="Help" {onclose}>
  <ul class="list boxed">
    {#each documents as { title, about, href } (href)}
      <li><a class="row grow" {href} target="_blank"><span class="grow"><b>{title}</b> <small>{about}</small></span><Icon name="out" class="dim" /></a></li>
    {/each}
  </ul>
  <h3>Keyboard shortcuts</h3>
  <dl>{#each rows as { key, label } (key)}<dt><kbd>{key}</kbd></dt><dd>{label}</dd>{/each}</dl>
  <p><label class="tick"><input type="checkbox" checked={keys.on} onchange={switchKeys}> Enable single-key shortcuts</label></p>
</Dialog>

<style>
  dl { display: grid; grid-template-columns: 4rem 1fr; gap: var(--s1) var(--s3); }
  kbd { display: inline !important; }
</style>
