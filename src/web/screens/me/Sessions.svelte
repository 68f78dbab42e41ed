<!-- A user's browsers and unused login links. -->
<script lang="ts">
  import { AccessService } from '$proto/access_pb';
  import { LoginMethod, SessionService } from '$proto/session_pb';
  import { client, toLogin } from '../../api/client';
  import { query } from '../../api/live';
  import { local, localDate, moment } from '../../api/time';
  import Dialog from '../../parts/Dialog.svelte';
  import None from '../../parts/None.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { Sending } from '../../parts/sending.svelte';
  import { me } from '../../shell/who.svelte';
  import { changesAccess } from '../people/accounts';
  import LogOut from '../setup/LogOut.svelte';
  import NoWayBack from '../setup/NoWayBack.svelte';
  import PhoneLogin from './PhoneLogin.svelte';

  let { owner }: { owner: string } = $props();
  const sessions = client(SessionService),
    sending = new Sending();
  const found = query(
    async () => ({
      current: (await client(AccessService).whoAmI({})).tokenId,
      list: (await sessions.listSessions({ owner })).sessions,
    }),
    changesAccess,
  );

  let ending = $state<string>(),
    stolen = $state(false); // ending: a session's id, or '' for all
  const leave = () => toLogin('why=logout');

  async function end() {
    const everywhere = !ending;
    await sessions.revokeSessions({ logOut: !stolen, ...(everywhere ? { all: true, owner } : { id: ending }) });
    if (everywhere && owner === me.name) leave();
  }
</script>

<section class="card">
  <header><h2>Sessions</h2></header>
  <ul class="list">
    {#each $found.data?.list ?? [] as { id, browser, method, createdAt, expiresAt, renewsUntil } (id)}
      <li>
        <p class="grow">
          <b>{browser || (method === LoginMethod.INVITATION ? 'Unused invitation' : 'Unused login link')}</b>
          {#if id === $found.data?.current}<span class="badge you">This browser</span>{/if}
          <small>
            Since {localDate(moment(createdAt))} · {browser && renewsUntil
              ? 'renews while in use'
              : `expires ${local(moment(expiresAt))}`}
          </small>
        </p>
        <span>
          {#if id === $found.data?.current}<LogOut {sending} logOut={() => sessions.logOut({}).then(leave)} />
          {:else}<button
              class="compact"
              aria-label="End session: {browser || 'unused link'}"
              onclick={() => (ending = id)}
            >
              End
            </button>{/if}
        </span>
      </li>
    {:else}
      <li class="dim"><None of={$found}>No browser is logged in.</None></li>
    {/each}
  </ul>
  <div class="body actions">
    {#if owner === me.name}<PhoneLogin />{/if}
    <button onclick={() => (ending = '')}>Log out everywhere</button>
  </div>
</section>
<Problem text={sending.error} />

{#if ending !== undefined}
  <Dialog
    title={ending ? 'End this session?' : 'Log out everywhere?'}
    verb="{stolen ? 'Revoke' : 'End'} {ending ? 'session' : 'all sessions'}"
    danger={stolen}
    submit={end}
    onclose={() => ([ending, stolen] = [undefined, false])}
  >
    {#if !ending && owner === me.name}<NoWayBack />{/if}
    <label class="check">
      <input type="checkbox" bind:checked={stolen} />Somebody else may have used {ending ? 'this session' : 'a session'}
    </label>
    {#if stolen}
      <div class="notice fire">
        <p>
          Tokens, logins and invitations created there are revoked. Contact methods and providers added there still
          deliver pages, but accept no acknowledgements until they are reactivated.
        </p>
      </div>
    {:else}
      <p class="dim">Pages and acknowledge links keep working.</p>
    {/if}
  </Dialog>
{/if}
