<!-- The dialogs with which an admin manages an account. -->
<script lang="ts" module>
  import type { Account } from '$proto/account_pb';
  import { isPerson } from './accounts';

  const labels = {
    edit: 'Edit profile',
    role: 'Change access level',
    invite: 'Send invitation',
    offboard: 'Offboard…',
    revoke: 'Revoke as compromised…',
  };
  export type Action = keyof typeof labels;
  export const actionsFor = (account: Account) =>
    (Object.entries(labels) as [Action, string][]).filter(
      ([action]) => action !== 'invite' || (isPerson(account) && !account.user!.deactivation),
    );
</script>

<script lang="ts">
  import ChangeRole from './ChangeRole.svelte';
  import EditProfile from './EditProfile.svelte';
  import Offboard from './Offboard.svelte';
  import Revoke from './Revoke.svelte';

  const { action, account, onclose }: { action: Action; account: Account; onclose: () => void } = $props();
</script>

{#if action === 'edit'}<EditProfile {account} {onclose} />
{:else if action === 'role'}<ChangeRole user={account.user!} {onclose} />
{:else if action === 'invite'}
  {#await import('./Invite.svelte') then { default: Invite }}<Invite {account} {onclose} />{/await}
{:else if action === 'offboard'}<Offboard name={account.user!.name} {onclose} />
{:else}<Revoke name={account.user!.name} {onclose} />{/if}
