<!-- Links between the cluster's screens. Only admins have more than the overview. -->
<script lang="ts">
  import { address } from '../../shell/router.svelte';
  import { me } from '../../shell/who.svelte';

  const tabs = { '/cluster': 'Overview', '/cluster/settings': 'Cluster settings', '/cluster/keys': 'Keys and CA' };
</script>

{#if me.admin}
  <nav class="tabs" aria-label="Cluster">
    {#each Object.entries(tabs) as [href, title] (href)}
      <a class="tab" {href} aria-current={href === address.path ? 'page' : undefined}>{title}</a>
    {/each}
  </nav>
{/if}
