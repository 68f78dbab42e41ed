<!-- A service's page, without adding it to the list's first load. Only a service with the ID "new" comes this way. -->
<script lang="ts">
  const { name }: { name: string } = $props();
</script>

{#await import('../Service.svelte') then { default: Service }}<Service {name} />{/await}
