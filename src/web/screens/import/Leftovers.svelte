<!-- People, integrations and services that the old pager no longer has. An import removes none of them by itself. -->
<script lang="ts">
  import type { ImportLeftover } from '$proto/config_pb';
  import { ServiceService } from '$proto/service_pb';
  import { client } from '../../api/client';
  import Dialog from '../../parts/Dialog.svelte';
  import { resourceName } from '../../shell/names.svelte';
  import { nameOf } from '../../shell/who.svelte';
  import Offboard from '../people/Offboard.svelte';

  const { leftovers }: { leftovers: ImportLeftover[] } = $props();
  let asked = $state.raw<ImportLeftover>(),
    removed = $state.raw<ImportLeftover[]>([]);
  const left = $derived(leftovers.filter((item) => !removed.includes(item)));

  async function revoke(key: ImportLeftover): Promise<void> {
    await client(ServiceService).deleteRoutingKey({ id: key.keyId });
    removed = [...removed, key];
  }
</script>

{#if left.length}
  <section class="card" aria-label="Removed in your old pager">
    <header><h2>Removed in your old pager</h2></header>
    <ul class="list">
      {#each left as item (item)}
        <li>
          {#if item.kind === 'user'}
            <span class="grow">
              <b><bdi>{nameOf(item.name)}</bdi></b>
              <small>No longer in your old pager. They still have access here, and can be paged.</small>
            </span>
            <button class="compact" onclick={() => (asked = item)}>Offboard…</button>
          {:else if item.kind === 'key'}
            <span class="grow">
              <b>Integration <bdi>{item.name}</bdi> of <bdi>{resourceName('service', item.service)}</bdi></b>
              <small>Disabled, removed or renamed in your old pager. Its key still works here.</small>
            </span>
            <button class="compact" onclick={() => (asked = item)}>Revoke key…</button>
          {:else}
            <span class="grow">
              <b>Service <bdi>{resourceName('service', item.name)}</bdi></b>
              <small>The import no longer creates it. Delete it if you do not need it.</small>
            </span>
            <a class="button compact" href="/services/{item.name}">Open</a>
          {/if}
        </li>
      {/each}
    </ul>
  </section>
{/if}

{#if asked?.kind === 'user'}
  <Offboard name={asked.name} onremoved={() => (removed = [...removed, asked!])} onclose={() => (asked = undefined)} />
{:else if asked}
  <Dialog
    title="Revoke the key of {asked.name}?"
    verb="Revoke key"
    submit={() => revoke(asked!)}
    onclose={() => (asked = undefined)}
  >
    <p>Watchfire will refuse the alerts that are sent with this key, so they page nobody.</p>
  </Dialog>
{/if}
