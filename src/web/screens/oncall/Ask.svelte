<!-- Chooses who is asked for cover, and says who is notified. -->
<script lang="ts">
  import Choose from '../../parts/Choose.svelte';
  import Unreachable from '../../parts/Unreachable.svelte';
  import { me } from '../../shell/who.svelte';
  import { Candidates, type Hours } from './checks.svelte';
  import Free from './Free.svelte';
  import { names } from './shifts';

  // With hours, the list says who is free.
  let { to = $bindable(), hours, absent = me.name }: { to: string; hours?: Hours; absent?: string } = $props();
  const candidates = new Candidates(() => hours);
</script>

<Choose label="Ask" choices={[['', 'Everyone in the schedule'], ...candidates.choices(absent)]} bind:value={to} />
<Free users={candidates.free} onchoose={(user) => (to = user)} />
<p class="dim">
  This notifies {to ? names([to]) : "the schedule's members, owner and chat channel"}<Unreachable user={to} />.
  {absent === me.name ? 'You stay' : `${names([absent])} stays`} on call until someone accepts.
</p>
