<!-- What an admin must know before a server is removed. -->
<script lang="ts">
  import type { Member } from '$proto/cluster_pb';
  import Icon from '../../parts/Icon.svelte';
  import { isUp, type Status } from './servers';

  const { status, server }: { status: Status; server: Member } = $props();
  const { name } = $derived(server);
</script>

<div class="notice warn">
  <Icon name="warning" />
  <p>
    {name} cannot rejoin afterwards.
    {#if isUp(server)}Before it is removed, point DNS records, load balancers and senders at the other servers.
    {:else}Keep its disk: it may hold alerts that no other server has.{/if}
    {#if !status.caShared && String(status.caHolders) === name}
      <b>No other server has the CA key.</b> <a href="/cluster/keys">Replicate the key</a> first, or no server can be invited
      and no certificate renewed.
    {/if}
    {#if status.node === name}
      <b>{name} serves this page.</b> Unless this page’s address also leads to other servers, you will need to log in on one
      of them.
    {/if}
  </p>
</div>
