<!-- Stands in for a screen that has no data yet, or whose thing is not there. -->
<script lang="ts">
  import Problem from './Problem.svelte';

  let { title, error }: { title: string; error?: string } = $props();
</script>

<header><h1 class={{ dim: !error }}>{title}</h1></header>
<Problem text={error} />
