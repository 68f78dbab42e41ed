<!-- Why something was refused or cannot be shown. Nothing if there is no text. -->
<script lang="ts">
  let { text }: { text?: string } = $props();
  let reword = $state.raw((raw: string) => raw);

  $effect(() => {
    if (text) import('../shell/refusals').then((module) => (reword = module.reword)).catch(() => undefined);
  });
</script>

{#if text}<p class="problem" role="alert">{reword(text)}</p>{/if}
