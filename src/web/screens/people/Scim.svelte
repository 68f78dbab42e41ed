<!-- Turns SCIM on and off, and shows what the identity provider has sent. -->
<script lang="ts">
  import { ScimService } from '$proto/scim_pb';
  import { client } from '../../api/client';
  import { query } from '../../api/live';
  import { count } from '../../api/words';
  import Copy from '../../parts/Copy.svelte';
  import Dialog from '../../parts/Dialog.svelte';
  import Problem from '../../parts/Problem.svelte';
  import Secret from '../../parts/Secret.svelte';
  import When from '../../parts/When.svelte';
  import { resourceName } from '../../shell/names.svelte';
  import { nameOf } from '../../shell/who.svelte';
  import { changesAccess, roles, type Mapping } from './accounts';
  import LinkScimUser from './LinkScimUser.svelte';

  // onmap is absent while single sign-on is off.
  const { onmap }: { onmap?: (group: string, to: Mapping) => unknown } = $props();
  const scim = client(ScimService);
  const status = query(() => scim.getScim({}), changesAccess);
  let asking = $state<'token' | 'off'>();
  let secret = $state(''),
    linking = $state('');

  async function createToken() {
    secret = (await scim.createScimToken({})).secret;
  }
</script>

{#snippet map(label: string, group: string, to: Mapping)}
  <button class="compact" aria-label="{label}: {group}" onclick={() => onmap?.(group, to)}>{label}</button>
{/snippet}

<section class="card" aria-labelledby="scim">
  <header>
    <h2 id="scim" class="grow">SCIM provisioning</h2>
    {#if $status.data?.token && !$status.data.token.suspended}<span class="badge ok">On</span>{/if}
  </header>
  <Problem text={$status.error} />
  {#if $status.data}
    {const { token, url, managedUsers, unmanagedUsers, unmanagedUserCount, unlinkedUserNames, groups } = $derived(
      $status.data,
    )}
    <div class="body stack tight">
      <p>
        Okta or Entra ID creates users, keeps their groups current, and deactivates people who leave.
        <a href="/docs/operate/scim.md" target="_blank">Steps for Okta and Entra ID</a>
      </p>
      {#if !onmap}
        <p class={token ? 'notice warn' : 'dim'}>
          Set up single sign-on first. Without it, SCIM creates only viewers, and groups give no access level or team.
        </p>
      {/if}
      {#if token}
        {#if token.suspended}
          <p class="notice warn" role="status">
            The token is refused, because the credential that created it was revoked. Replace the token.
          </p>
        {/if}
        <p class="copy"><code>{url}</code><Copy text={url} /></p>
        <p>
          It manages {managedUsers} of {managedUsers + unmanagedUserCount} people.
          {#if token.lastChangeAt}Latest change: <When at={token.lastChangeAt} />.
          {:else}The provider has changed nothing with this token yet.{/if}
        </p>
        {#if unmanagedUsers.length}
          <p>
            <b>Not sent by the provider, so it cannot deactivate them:</b>
            {#each unmanagedUsers as user, i (user)}{i ? ', ' : ''}<bdi>{nameOf(user)}</bdi>{/each}
            {#if unmanagedUserCount > unmanagedUsers.length}and {unmanagedUserCount - unmanagedUsers.length} more{/if}
          </p>
        {/if}
        {#if unlinkedUserNames.length}
          <p><b>Active at the provider, but their user was removed:</b></p>
          <ul class="boxed list" aria-label="People without a user">
            {#each unlinkedUserNames as userName (userName)}
              <li>
                <p class="grow"><bdi>{userName}</bdi></p>
                <button class="compact" onclick={() => (linking = userName)}>Link to a user…</button>
              </li>
            {/each}
          </ul>
        {/if}
        {#if groups.length}
          <ul class="boxed list" aria-label="Groups from SCIM">
            {#each groups as { displayName, memberCount, role, teams } (displayName)}
              {const gives = $derived([
                ...roles.filter(({ value }) => value === role).map(({ label }) => label),
                ...teams.map((team) => `team ${resourceName('team', team)}`),
              ])}
              <li>
                <div class="grow">
                  <b><bdi>{displayName}</bdi></b>
                  <small>{count(memberCount, 'member')} · {gives.join(', ') || 'not mapped'}</small>
                  {#if onmap && !(role && teams.length)}
                    <div class="actions">
                      {#if !role}{@render map('Map to access level', displayName, 'groupRoles')}{/if}
                      {#if !teams.length}{@render map('Map to team', displayName, 'groupTeams')}{/if}
                    </div>
                  {/if}
                </div>
              </li>
            {/each}
          </ul>
        {/if}
      {/if}
      <div class="row wrap">
        <button onclick={() => (asking = 'token')}>{token ? 'Replace SCIM token' : 'Turn on SCIM'}</button>
        {#if token}<button class="danger" onclick={() => (asking = 'off')}>Disable SCIM</button>{/if}
      </div>
    </div>
  {/if}
</section>

{#if asking === 'token'}
  <Dialog title="Create a SCIM token?" verb="Create token" submit={createToken} onclose={() => (asking = undefined)}>
    <p>Whoever has the token can create and deactivate users, and change their groups. It does not expire.</p>
    {#if $status.data?.token}<p><b>The current token stops working at once.</b></p>{/if}
  </Dialog>
{:else if asking === 'off'}
  <Dialog
    title="Disable SCIM?"
    verb="Disable SCIM"
    danger
    submit={() => scim.disableScim({})}
    onclose={() => (asking = undefined)}
  >
    <p>
      The token is revoked, so the provider can no longer deactivate people. Users keep their accounts and access
      levels.
    </p>
  </Dialog>
{:else if linking}
  <LinkScimUser userName={linking} onclose={() => (linking = '')} />
{:else if secret}
  <Secret
    title="SCIM token"
    {secret}
    hint="Enter this token at your identity provider, with the base URL {$status.data?.url}."
    onclose={() => (secret = '')}
  />
{/if}
