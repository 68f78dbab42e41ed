<!-- The reader's browsers. -->
<script lang="ts">
  import { AccessService } from '$proto/access_pb';
  import { SessionService } from '$proto/session_pb';
  import { all, client } from '../../api/client';
  import { query } from '../../api/live';
  import { local, moment } from '../../api/time';
  import Dialog from '../../parts/Dialog.svelte';
  import Problem from '../../parts/Problem.svelte';
  import Secret from '../../parts/Secret.svelte';
  import { Sending } from '../../parts/sending.svelte';
  import { offer } from '../../shell/actions.svelte';

  const sessions = client(SessionService);
  const answer = query(async () => ({
    own: (await client(AccessService).whoAmI({})).tokenId,
    list: await all((pageToken) => sessions.listSessions({ pageToken }), (page) => page.sessions),
  }), ({ what }) => what.case === 'access');

  let link = $state(''), ending = $state(false);
  const sending = new Sending();
  const leave = () => location.assign('/login');
  const logOut = () => sending.run(() => sessions.logOut({}).then(leave));
  const makeLink = () => sending.run(async () => ({ url: link } = await sessions.createLoginLink({})));

  offer(() => [
    { label: 'Log in on another device', cli: 'login', run: makeLink },
    { label: 'Log out everywhere', run: () => (ending = true) },
  ]);
</script>

<section>
  <h2>Sessions <small><button class="link" onclick={makeLink}>Log in on another device</button></small></h2>
  <Problem text={sending.error} />
  <ul class="lines">
    {#each $answer.data?.list ?? [] as { id, browser, createdAt, expiresAt } (id)}
      <li>
        <p>
          <bdi>{browser || 'A link that was not used yet'}</bdi>{#if id === $answer.data?.own}, <span class="you">this one</span>{/if}
          <small class="under">Since {local(moment(createdAt))}, until {local(moment(expiresAt))}</small>
        </p>
        <span class="verbs">
          {#if id === $answer.data?.own}<button class="link" onclick={logOut}>Log out</button>
          {:else}<button class="link" onclick={() => sending.run(() => sessions.revokeSessions({ id }))}>End<span class="off"> {id}</span></button>{/if}
        </span>
      </li>
    {:else}
      <li class="dim">{$answer.error ?? 'No browser is logged in'}</li>
    {/each}
    {#if ($answer.data?.list.length ?? 0) > 1}<li><button class="link" onclick={() => (ending = true)}>Log out everywhere</button></li>{/if}
  </ul>
</section>

{#if link}
  <Secret title="Log in on another device" secret={link} hint="Open it there within ten minutes. That session ends with this one." onclose={() => (link = '')} />
{:else if ending}
  <Dialog title="Log out everywhere?" verb="End all sessions" submit={() => sessions.revokeSessions({ all: true }).then(leave)} onclose={() => (ending = false)}>
    <p>All your sessions end at once, this one too, and so do the tokens that were made in them.</p>
    <p>Contacts that were added in a browser still get pages, but cannot answer them until you confirm them on this page.</p>
  </Dialog>
{/if}
