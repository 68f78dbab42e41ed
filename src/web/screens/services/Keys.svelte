<!-- A service's routing keys. -->
<script lang="ts">
  import type { RoutingKey } from '$proto/service_pb';
  import { query } from '../../api/live';
  import { age, moment, now } from '../../api/time';
  import Dialog from '../../parts/Dialog.svelte';
  import Secret from '../../parts/Secret.svelte';
  import { services } from './stages';

  let { service, manages }: { service: string; manages: boolean } = $props();
  const keys = query(() => services.listRoutingKeys({ service }), ({ what }) => what.case === 'access');
  let making = $state(false), name = $state(''), secret = $state('');
  let doomed = $state.raw<RoutingKey>();

  async function make() {
    ({ secret } = await services.createRoutingKey({ service, name }));
    name = '';
  }
</script>

<section>
  <h2>Routing keys {#if manages}<small><button class="link" onclick={() => (making = true)}>Make a key</button></small>{/if}</h2>
  <ul class="lines">
    {#each $keys.data?.keys ?? [] as key (key.id)}
      <li>
        <p><bdi>{key.name || key.id}</bdi> <small>{key.lastUsedAt ? `used ${age($now - moment(key.lastUsedAt))}` : 'never used'}</small></p>
        {#if manages}<span class="verbs"><button class="link" onclick={() => (doomed = key)}>Delete<span class="off"> {key.id}</span></button></span>{/if}
      </li>
    {:else}
      <li class="dim">{$keys.error ?? 'No monitoring system has a key'}</li>
    {/each}
  </ul>
</section>

{#if making}
  <Dialog title="Make a routing key" verb="Make the key" submit={make} onclose={() => (making = false)}>
    <label>Who uses it <input placeholder="prometheus-fra" maxlength="120" bind:value={name} /></label>
  </Dialog>
{:else if secret}
  <Secret title="The routing key" {secret} hint="With it a monitoring system sends alerts of {service}." onclose={() => (secret = '')} />
{:else if doomed}
  {const { id } = $derived(doomed)}
  <Dialog title="Delete {doomed.name || id}?" verb="Delete the key" submit={() => services.deleteRoutingKey({ id })} onclose={() => (doomed = undefined)}>
    <p>It stops working at once. Alerts that come with it page nobody.</p>
  </Dialog>
{/if}
