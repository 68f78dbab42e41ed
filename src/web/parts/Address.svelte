<!-- A text that people gave. It is a link if it is a web address, and nothing else. -->
<script lang="ts">
  let { text }: { text: string } = $props();
  const shown = $derived(text.replace(/^https:\/\//, '').replace(/^(.{70}).{2,}/, '$1…'));
</script>

{#if /^https?:\/\/\S+$/i.test(text)}<a href={text} title={text} target="_blank" rel="noreferrer">{shown}</a>{:else}<bdi>{text}</bdi>{/if}
