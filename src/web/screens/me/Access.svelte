<!-- A user's API tokens and calendar feeds. -->
<script lang="ts">
  import { AccessService } from '$proto/access_pb';
  import { CalendarService } from '$proto/calendar_pb';
  import { consoleBase } from '../../api/bases';
  import { all, client } from '../../api/client';
  import { query } from '../../api/live';
  import { isoDate, localDate, moment, now } from '../../api/time';
  import Dialog from '../../parts/Dialog.svelte';
  import None from '../../parts/None.svelte';
  import Problem from '../../parts/Problem.svelte';
  import Secret from '../../parts/Secret.svelte';
  import { Sending } from '../../parts/sending.svelte';
  import { offer } from '../../shell/actions.svelte';
  import { resourceName } from '../../shell/names.svelte';
  import { me, nameOf } from '../../shell/who.svelte';
  import { changesAccess, roleName } from '../people/accounts';
  import NewToken from './NewToken.svelte';

  let { owner }: { owner: string } = $props();
  const access = client(AccessService),
    calendars = client(CalendarService),
    sending = new Sending();
  const feeds = query(() => calendars.listCalendars({ owner }), changesAccess);
  const tokens = query(
    () =>
      all(
        (pageToken) => access.listTokens({ owner, pageToken }),
        (page) => page.tokens,
      ),
    changesAccess,
  );
  const active = $derived(($tokens.data ?? []).filter((token) => !token.revoked && moment(token.expiresAt) > $now));
  const base = consoleBase();
  const own = $derived(owner === me.name);

  let creating = $state(false);
  let shown = $state.raw<{ title: string; secret: string; hint: string }>();
  let revoking = $state.raw<{ title: string; warning: string; submit: () => Promise<unknown> }>();

  const createFeed = () =>
    sending.run(async () => {
      shown = {
        title: 'Your calendar feed',
        secret: (await calendars.createCalendar({})).url,
        hint: 'Subscribe to this URL in your calendar. Anyone who has it can see your shifts.',
      };
    });
  function created(secret: string, assistant: boolean) {
    creating = false;
    const setup = assistant
      ? `Add the MCP server ${$base.data ?? location.origin}/mcp to your assistant, with this bearer token. `
      : '';
    if (secret)
      shown = {
        title: 'New API token',
        secret,
        hint: `${setup}Anyone who has this token can act as ${nameOf(owner)}.`,
      };
  }
  const revokeToken = (id: string, title: string) =>
    (revoking = {
      title,
      warning: 'The token stops working, and resources created with it are suspended.',
      submit: () => access.revokeToken({ id }),
    });
  const revokeFeed = (id: string) =>
    (revoking = {
      title: 'the calendar feed',
      warning: 'Subscribed calendars stop updating.',
      submit: () => calendars.revokeCalendar({ id }),
    });

  offer(() => [
    own && { label: 'Create a calendar feed', cli: 'calendar create', run: createFeed },
    { label: 'Create an API token', cli: 'token create NAME', run: () => (creating = true) },
  ]);
</script>

<section class="card">
  <header>
    <h2>API tokens</h2>
    <button class="compact end" onclick={() => (creating = true)}>New token</button>
  </header>
  <ul class="list">
    {#each active as { id, name, role, scopes, lastUsedAt, expiresAt } (id)}
      <li>
        <p class="grow">
          <b><bdi>{name}</bdi></b>
          <small>
            {[roleName(role), ...scopes].join(' · ')} · {lastUsedAt
              ? `used ${localDate(moment(lastUsedAt))}`
              : 'never used'} · expires <time>{isoDate(moment(expiresAt))}</time>
          </small>
        </p>
        <span>
          <button class="compact" aria-label="Revoke {name}" onclick={() => revokeToken(id, name)}>Revoke</button>
        </span>
      </li>
    {:else}
      <li class="dim"><None of={$tokens}>A token lets a script or an AI assistant use the API.</None></li>
    {/each}
    <li>
      <small>
        <a class="link" href="/docs/api" target="_blank">API reference</a> ·
        <a class="link" href="/docs/guides/assistants.md" target="_blank">Connect an AI assistant</a>
      </small>
    </li>
  </ul>
</section>

{#if own || $feeds.data?.calendars.length}
  <section class="card">
    <header>
      <h2>Calendar feeds</h2>
      {#if own}<button class="compact end" onclick={createFeed}>New feed</button>{/if}
    </header>
    <ul class="list">
      {#each $feeds.data?.calendars ?? [] as { id, schedule, createdAt } (id)}
        <li>
          <p class="grow">
            <b>{schedule ? `All shifts of ${resourceName('schedule', schedule)}` : 'Personal shifts'}</b><small>
              Created {localDate(moment(createdAt))}
            </small>
          </p>
          <span>
            <button
              class="compact"
              aria-label="Revoke the feed created {localDate(moment(createdAt))}"
              onclick={() => revokeFeed(id)}
            >
              Revoke
            </button>
          </span>
        </li>
      {:else}
        <li class="dim"><None of={$feeds}>A feed shows your shifts in your calendar.</None></li>
      {/each}
    </ul>
  </section>
  <Problem text={sending.error} />
{/if}

{#if creating}
  <NewToken {owner} onclose={created} />
{:else if shown}
  <Secret {...shown} onclose={() => (shown = undefined)} />
{:else if revoking}
  <Dialog
    title="Revoke {revoking.title}?"
    verb="Revoke"
    danger
    submit={revoking.submit}
    onclose={() => (revoking = undefined)}
  >
    <p>{revoking.warning}</p>
  </Dialog>
{/if}
