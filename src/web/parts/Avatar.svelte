<!-- A person's initials on their colour. -->
<script lang="ts">
  import { colourOf, nameOf } from '../shell/who.svelte';

  const { user, mini = false }: { user: string; mini?: boolean } = $props();
  const initials = $derived(
    nameOf(user)
      .split(/\s+/, mini ? 1 : 2)
      .map(([first]) => first)
      .join('')
      .toUpperCase(),
  );
</script>

<span class={['avatar', colourOf(user), { mini }]} aria-hidden="true">{initials}</span>
