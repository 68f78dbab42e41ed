<!-- Who is on call; "Nobody" burns. -->
<script lang="ts">
  import Fault from './Fault.svelte';
  import Person from './Person.svelte';

  let { users }: { users: string[] } = $props();
</script>

{#each users as user, i (i)}{i > 0 ? ' and ' : ''}<Person {user} />{:else}<Fault>Nobody</Fault>{/each}
