<!-- Says how to work on a timeline. -->
<script lang="ts">
  import { me } from '../../shell/who.svelte';
</script>

{#if me.responds}<span class="wide">
    Click a shift or drag across a period to change it. Keyboard: the arrow keys move, <kbd>Shift</kbd> + <kbd>→</kbd>
    selects, and <kbd>Enter</kbd> opens.
  </span>{/if}

<style>
  span {
    width: 100%;
  }
</style>
