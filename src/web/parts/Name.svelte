<!-- A resource's display name. -->
<script lang="ts">
  import { resourceName, type Kind } from '../shell/names.svelte';

  const { kind, id }: { kind: Kind; id?: string } = $props();
</script>

<bdi>{resourceName(kind, id)}</bdi>
