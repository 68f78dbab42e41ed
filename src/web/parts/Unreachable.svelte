<!-- A badge if the person is in a schedule or escalation policy but cannot be paged, or is deactivated. -->
<script lang="ts">
  import { checkReachability, unreachable } from '../api/reachability';
  import { isSkipped } from '../shell/who.svelte';

  const { user }: { user: string } = $props();
  const reason = $derived($unreachable.data?.get(user));
  $effect(() => checkReachability([user]));
</script>

<!-- eslint-disable-next-line svelte/no-useless-mustaches -- Svelte would trim a plain space -->
{#if reason || isSkipped(user)}{' '}<span class="badge fire" title={reason?.description}>
    {isSkipped(user) ? 'Deactivated' : reason?.code === 'NO_CONTACT_METHOD' ? 'No contact method' : 'Cannot be paged'}
  </span>{/if}
