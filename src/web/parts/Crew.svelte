<!-- Who is on call. "Nobody" is a fault, unless the schedule skips the day. -->
<script lang="ts">
  import Fault from './Fault.svelte';
  import Person from './Person.svelte';

  let { users, skipped = false }: { users: string[]; skipped?: boolean } = $props();
</script>

{#each users as user, i (i)}{i > 0 ? ' and ' : ''}<Person {user} />{:else}{#if skipped}<span class="dim">Nobody (skipped day)</span>{:else}<Fault>Nobody</Fault>{/if}{/each}
