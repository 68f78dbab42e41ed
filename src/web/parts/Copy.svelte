<!-- A button that copies a text, and says so. -->
<script lang="ts">
  let { text, label = 'Copy', main = false }: { text: string; label?: string; main?: boolean } = $props();
  let said = $state('');

  export async function copy() {
    said = await navigator.clipboard.writeText(text).then(() => 'Copied', () => 'Not allowed: select the text');
  }
</script>

<button type="button" class={{ go: main }} aria-live="polite" onclick={copy} onblur={() => (said = '')}>{said || label}</button>
