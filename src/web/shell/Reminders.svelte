<!-- Above every screen: the way back to an unfinished setup, and a warning if pages cannot reach the viewer. -->
<script lang="ts" module>
  // The setup checklist sets this while its steps lead to other screens.
  export const setup = $state({ active: false });
</script>

<script lang="ts">
  import { checkReachability, unreachable } from '../api/reachability';
  import Icon from '../parts/Icon.svelte';
  import { address } from './router.svelte';
  import { me } from './who.svelte';

  $effect(() => checkReachability([me.name]));
</script>

{#if setup.active && address.path !== '/setup'}
  <aside class="notice" aria-label="Setup">
    <Icon name="list" />
    <p>Setup is in progress.</p>
    <a class="button compact" href="/setup">Back to setup</a>
  </aside>
{:else if me.responds && $unreachable.data?.has(me.name) && !/^\/(me|setup)\b/.test(address.path)}
  <aside class="notice fire" aria-label="Warning">
    <Icon name="mute" />
    <p>
      <b>Pages cannot reach you.</b>
      <span class="wide">You are in a schedule or escalation policy, but have no working contact method.</span>
    </p>
    <a class="button compact" href="/me">Fix now</a>
  </aside>
{/if}

<style>
  aside {
    padding: 0.375rem var(--gutter);
    border-bottom: 1px solid var(--line);
    border-radius: 0;
  }
</style>
