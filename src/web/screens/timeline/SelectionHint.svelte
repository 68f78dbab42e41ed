<!-- Says how to work on a timeline. -->
<script lang="ts">
  import { me } from '../../shell/who.svelte';
</script>

{#if me.responds}<span class="wide">
    Click a shift or drag across a period to change it. Keyboard: <kbd>Shift</kbd> + <kbd>→</kbd>, then
    <kbd>Enter</kbd>.
  </span>{/if}

<style>
  span {
    width: 100%;
  }
</style>
