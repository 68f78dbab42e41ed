<!-- Lets an admin redact an event. -->
<script lang="ts">
  import { me } from '../shell/who.svelte';

  const { seq }: { seq: bigint } = $props();
  let open = $state(false);
</script>

{#if me.admin}
  <button class="link redact" aria-label="Redact event {seq}" onclick={() => (open = true)}>Redact</button>
{/if}
{#if open}
  {#await import('../screens/redaction/Redact.svelte') then { default: Redact }}<Redact
      {seq}
      onclose={() => (open = false)}
    />{/await}
{/if}

<style>
  .redact {
    font-size: var(--small);
    font-weight: 400;
  }
</style>
