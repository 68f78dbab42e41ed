<!-- A short list of alerts for other screens. -->
<script lang="ts">
  import type { Alert } from '$proto/alert_pb';
  import Table from './Table.svelte';

  const { list }: { list: Alert[] } = $props();
  let most = $state(20);
</script>

<Table rows={list.slice(0, most).map((alert) => ({ alert, identical: 0 }))} />
{#if list.length > most}<p class="body"><button class="compact" onclick={() => (most += 100)}>Show more</button></p>{/if}
