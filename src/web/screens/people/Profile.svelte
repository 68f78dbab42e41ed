<!-- The cards of one account, for its user and for others. -->
<script lang="ts">
  import type { Account } from '$proto/account_pb';
  import { RiskKind } from '$proto/common_pb';
  import { checkReachability, unreachable } from '../../api/reachability';
  import Icon from '../../parts/Icon.svelte';
  import { me, nameOf } from '../../shell/who.svelte';
  import Access from '../me/Access.svelte';
  import Contacts from '../me/Contacts.svelte';
  import Sessions from '../me/Sessions.svelte';
  import ShiftReminders from '../me/ShiftReminders.svelte';
  import SilentMode from '../me/SilentMode.svelte';
  import { isPaged, isPerson, roleName } from './accounts';
  import Deactivated from './Deactivated.svelte';
  import Demoted from './Demoted.svelte';
  import EditProfile from './EditProfile.svelte';
  import LinkScimUser from './LinkScimUser.svelte';

  const { account }: { account: Account } = $props();
  const user = $derived(account.user!),
    own = $derived(user.name === me.name);
  let editing = $state(false),
    linking = $state('');
  $effect(() => checkReachability([user.name]));
</script>

{#if account.demotion}<Demoted demotions={[account.demotion]} />{/if}
{#if user.deactivation}<Deactivated users={[user]} />
{:else if account.risk === RiskKind.UNREACHABLE}
  {const scheduled = $derived($unreachable.data?.has(user.name))}
  <div class={['notice', scheduled ? 'fire' : 'warn']}>
    <Icon name="mute" />
    <p>
      <b>
        No page can reach <bdi>{own ? 'you' : nameOf(user.name)}</bdi>{scheduled ? ', despite on-call duties' : ''}.
      </b>
      Paging needs a verified contact method for high-urgency alerts.
    </p>
  </div>
{/if}
<div class="columns">
  <div class="stack">
    <section class="card">
      <header>
        <h2>Account</h2>
        {#if own || me.admin}<button class="compact end" onclick={() => (editing = true)}>Edit profile</button>{/if}
      </header>
      <dl class="body facts">
        <dt>Name</dt>
        <dd><bdi>{nameOf(user.name)}</bdi></dd>
        <dt>User name</dt>
        <dd><code data-technical>{user.name}</code></dd>
        <dt>Access level</dt>
        <dd>{roleName(user.role)}{user.auditor ? ', auditor' : ''}</dd>
        {#if isPerson(account) && (own || me.responds)}
          <dt>Login email</dt>
          <dd>
            {account.email || 'Not set, so login by email is not possible'}
            {#if account.emailSuspended}<span class="badge fire">Suspended: set it again</span>{/if}
            {#if account.disabledAtProvider}<span class="badge fire">Disabled at the identity provider</span>{/if}
          </dd>
        {/if}
        {#if me.admin && account.scimUserName}
          <dt>Identity provider</dt>
          <dd>
            {account.scimUserName}
            <button class="link" onclick={() => (linking = account.scimUserName)}>Wrong person?</button>
          </dd>
        {/if}
        <dt>Time zone</dt>
        <dd>{user.timeZone || 'Same as the browser'}</dd>
      </dl>
    </section>
    {#if isPaged(account) && me.responds}
      <Contacts user={user.name} />
      {#if own || me.admin}<ShiftReminders {user} />{/if}
      {#if own}<SilentMode />{/if}
    {/if}
  </div>
  {#if own || me.admin}<div class="stack"><Sessions owner={user.name} /><Access owner={user.name} /></div>{/if}
</div>

{#if editing}<EditProfile {account} onclose={() => (editing = false)} />{/if}
{#if linking}<LinkScimUser userName={linking} previous={user.name} onclose={() => (linking = '')} />{/if}
