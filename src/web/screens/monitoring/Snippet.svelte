<!-- A command to copy into a job. -->
<script lang="ts">
  import Copy from '../../parts/Copy.svelte';

  const { title, text }: { title: string; text: string } = $props();
</script>

<figure class="snippet">
  <figcaption>{title}<Copy {text} /></figcaption>
  <pre>{text}</pre>
</figure>

<style>
  pre {
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
  figure :global(button),
  figure :global(button:hover) {
    border: 0;
    background: none;
  }
</style>
