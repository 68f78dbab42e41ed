<!-- Login through an OpenID Connect provider, and provisioning with SCIM. For admins. -->
<script lang="ts">
  import { SessionService } from '$proto/session_pb';
  import { client } from '../api/client';
  import { query } from '../api/live';
  import Copy from '../parts/Copy.svelte';
  import Dialog from '../parts/Dialog.svelte';
  import PageHead from '../parts/PageHead.svelte';
  import Problem from '../parts/Problem.svelte';
  import { changesAccess } from './people/accounts';
  import OidcForm from './people/OidcForm.svelte';
  import Scim from './people/Scim.svelte';
  import SentGroups from './people/SentGroups.svelte';
  import SessionChecks from './people/SessionChecks.svelte';

  const sessions = client(SessionService),
    redirect = `${location.origin}/login/oidc/callback`;
  const settings = query(() => sessions.getOidc({}), changesAccess);
  const enabled = $derived(!!$settings.data?.oidc);
  let removing = $state(false),
    form = $state<OidcForm>();
</script>

<main class="page">
  <PageHead title="Single sign-on" text="Log in with Okta, Entra ID, Google or another OpenID Connect provider.">
    {#if enabled}<span class="badge ok">Enabled</span><button class="danger" onclick={() => (removing = true)}>
        Turn off
      </button>{/if}
    <a class="button" href="/people?invite=1">Invite people</a>
  </PageHead>
  <Problem text={$settings.error} />
  {#if $settings.data}
    {#if $settings.data.groupRolesPending}
      <p class="notice warn" role="status">
        Access levels by group are not in effect yet, because no login has shown one of these groups. Until then, logins
        change no access levels. Log in with single sign-on, and compare the groups with what the provider sent.
      </p>
    {/if}
    <div class="columns">
      {#key enabled}<OidcForm bind:this={form} saved={$settings.data.oidc} />{/key}
      <div class="stack first">
        <section class="card">
          <header><h2>At your identity provider</h2></header>
          <div class="body stack tight">
            <p>Register a web application with this redirect URI:</p>
            <p class="copy"><code>{redirect}</code><Copy text={redirect} /></p>
            <small>
              After saving, try the login in a private window. Changing the issuer, client or user name rules logs out
              everybody who used single sign-on.
            </small>
            <p><a href="/docs/operate/login.md#providers" target="_blank">Steps for Google, Entra ID and Okta</a></p>
          </div>
        </section>
        <Scim onmap={enabled ? (group, to) => form?.mapGroup(group, to) : undefined} />
        {#if enabled}<SentGroups settings={$settings.data} />{/if}
        {#if $settings.data.checks}<SessionChecks checks={$settings.data.checks} />{/if}
      </div>
    </div>
  {/if}
</main>

{#if removing}
  <Dialog
    title="Turn off single sign-on?"
    verb="Turn off single sign-on"
    danger
    submit={() => sessions.setOidc({})}
    onclose={() => (removing = false)}
  >
    <p>
      Its settings are deleted. Sessions that began with it end, along with their API tokens. Accounts and paging are
      not affected.
    </p>
  </Dialog>
{/if}
