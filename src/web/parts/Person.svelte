<!-- Somebody's name: "Blake", or "Blake, you". -->
<script lang="ts">
  import { me, nameOf } from '../shell/who.svelte';

  let { user }: { user: string } = $props();
</script>

<bdi>{nameOf(user)}</bdi>{#if user === me.name}, <span class="you">you</span>{/if}
