<!-- Offboards deactivated users now, after a preview. -->
<script lang="ts">
  import { count } from '../../api/words';
  import Dialog from '../../parts/Dialog.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { nameOf } from '../../shell/who.svelte';
  import { accounts } from './accounts';
  import Handover from './Handover.svelte';
  import { Preview } from './preview.svelte';

  const { users, onclose }: { users: string[]; onclose: () => void } = $props();
  const preview = new Preview(() => accounts.confirmDeactivations({ users, dryRun: true }));
  const who = $derived(users.length === 1 ? nameOf(users[0]) : count(users.length, 'person', 'people'));
</script>

<Dialog
  title="Offboard {who}"
  verb="Confirm and offboard"
  danger
  submit={() => accounts.confirmDeactivations({ users })}
  {onclose}
>
  <p class="dim">The owners of their teams take over. You can undo this for seven days.</p>
  <Problem text={preview.error} />
  {#each preview.data?.departures ?? [] as { user, offboarding } (user)}
    <section class="stack tight" aria-label={nameOf(user)}>
      <h3><bdi>{nameOf(user)}</bdi></h3>
      {#if offboarding}<Handover name={user} of={offboarding} />{/if}
    </section>
  {/each}
</Dialog>
