<!-- Suggests the people who are free. Pressing a name chooses that person. -->
<script lang="ts">
  import type { CoverCandidate } from '$proto/availability_pb';
  import Avatar from '../../parts/Avatar.svelte';
  import { nameOf } from '../../shell/who.svelte';

  const { users, onchoose }: { users?: CoverCandidate[]; onchoose: (user: string) => void } = $props();
  const SHOWN = 4;
</script>

{#if users}
  <div class="row wrap" role="group" aria-label="Suggestions">
    <small>{users.length ? 'Free:' : 'Nobody else in this schedule is free.'}</small>
    {#each users.slice(0, SHOWN) as { user, night } (user)}
      <button type="button" class="compact" onclick={() => onchoose(user)}>
        <Avatar {user} mini /><bdi>{nameOf(user)}</bdi>{#if night}<small>at night</small>{/if}
      </button>
    {/each}
    {#if users.length > SHOWN}<small>and {users.length - SHOWN} more</small>{/if}
  </div>
{/if}
