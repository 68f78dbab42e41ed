<!-- Lets an admin redact an event or an alert. -->
<script lang="ts">
  import { me } from '../shell/who.svelte';

  const { seq, alertId }: { seq?: bigint; alertId?: string } = $props();
  let open = $state(false);
</script>

{#if me.admin}
  <button
    class={alertId ? 'compact' : 'link redact'}
    aria-label="Redact {alertId ?? `event ${seq}`}"
    onclick={() => (open = true)}
  >
    Redact
  </button>
{/if}
{#if open}
  {#await import('../screens/redaction/Redact.svelte') then { default: Redact }}<Redact
      {seq}
      {alertId}
      onclose={() => (open = false)}
    />{/await}
{/if}

<style>
  .redact {
    font-size: var(--small);
    font-weight: 400;
  }
</style>
