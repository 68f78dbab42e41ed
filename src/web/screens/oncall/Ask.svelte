<!-- Chooses who is asked for cover, and says who is notified. -->
<script lang="ts">
  import Choose from '../../parts/Choose.svelte';
  import Unreachable from '../../parts/Unreachable.svelte';
  import { me } from '../../shell/who.svelte';
  import { names, responders } from './shifts';

  let { to = $bindable(), reason = $bindable() }: { to: string; reason: string } = $props();
</script>

<Choose label="Ask" choices={[['', 'Everyone in the schedule'], ...responders(me.name)]} bind:value={to} />
<label>Reason (optional) <input maxlength="200" dir="auto" bind:value={reason} /></label>
<p class="dim">
  This notifies {to ? names([to]) : "the schedule's members, owner and chat channel"}<Unreachable user={to} />. You stay
  on call until someone accepts.
</p>
