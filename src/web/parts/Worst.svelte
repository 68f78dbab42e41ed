<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- The worst consequence of a change. It appears beside the main button of its dialog, or of the page's <FormCard>. -->
<script lang="ts">
  import { dialogWarnings, pageWarnings } from './warningList.svelte';

  const { text, grave = false }: { text?: string; grave?: boolean } = $props();
  const list = dialogWarnings() ?? pageWarnings;
  const sentence = $derived(text);

  $effect(() => (sentence ? list.add({ text: sentence, grave }) : undefined));
</script>
