<!-- Chooses who is asked for cover, and says who is notified. -->
<script lang="ts">
  import type { Actions } from '../../api/actions';
  import Choose from '../../parts/Choose.svelte';
  import Unreachable from '../../parts/Unreachable.svelte';
  import { me } from '../../shell/who.svelte';
  import { Candidates, type Hours } from './checks.svelte';
  import Free from './Free.svelte';
  import { names } from './shifts';

  interface Props {
    to: string;
    hours?: Hours; // with them, the list says who is free
    actions?: Actions; // of the schedule; time off may span several
    absent?: string;
  }
  let { to = $bindable(), hours, actions, absent = me.name }: Props = $props();
  const candidates = new Candidates(() => hours);
</script>

<Choose
  label="Ask"
  choices={[['', 'Everyone in the schedule'], ...candidates.choices(actions, 'request_cover', absent)]}
  bind:value={to}
/>
<Free users={candidates.free} onchoose={(user) => (to = user)} />
<p class="dim">
  This notifies {to ? names([to]) : "the schedule's members, owner and chat channel"}<Unreachable user={to} />.
  {absent === me.name ? 'You stay' : `${names([absent])} stays`} on call until someone accepts.
</p>
