<!-- Why something was refused or cannot be shown. Nothing if there is no text. -->
<script lang="ts">
  import { NOT_LOADED } from '../api/reads';

  let { text }: { text?: string } = $props();
</script>

<!-- <ReadFailure> raises the alarm for a failed read, so this only marks its place. -->
{#if text === NOT_LOADED}<p class="dim gap">{text}</p>
{:else if text}<p
    class="problem"
    role="alert"
    {@attach (p) => void (text && p.closest('dialog .body') && p.scrollIntoView({ block: 'nearest' }))}
  >
    {text}
  </p>{/if}

<style>
  :global(.card) > .gap {
    padding: var(--pad);
  }
</style>
