<!-- Calendar links and tokens: secrets that are shown once, and can be revoked. -->
<script lang="ts">
  import { AccessService } from '$proto/access_pb';
  import { CalendarService } from '$proto/calendar_pb';
  import { Role } from '$proto/common_pb';
  import { all, client } from '../../api/client';
  import { query } from '../../api/live';
  import { DAY, localDate, moment, now, wire } from '../../api/time';
  import { word } from '../../api/words';
  import Dialog from '../../parts/Dialog.svelte';
  import Problem from '../../parts/Problem.svelte';
  import Secret from '../../parts/Secret.svelte';
  import { Sending } from '../../parts/sending.svelte';
  import { offer } from '../../shell/actions.svelte';
  import { myName } from '../../shell/who.svelte';

  const access = client(AccessService), calendars = client(CalendarService);
  const feeds = query(async () => calendars.listCalendars({ owner: await myName() }), ({ what }) => what.case === 'access');
  const tokens = query(async () => {
    const owner = await myName();
    return all((pageToken) => access.listTokens({ owner, pageToken }), (page) => page.tokens);
  }, ({ what }) => what.case === 'access');
  const good = $derived(($tokens.data ?? []).filter((t) => !t.revoked && (!t.expiresAt || moment(t.expiresAt) > $now)));

  let shown = $state.raw<{ title: string; secret: string; hint: string }>();
  let doomed = $state.raw<{ title: string; warning: string; revoke: () => Promise<unknown> }>();
  let making = $state(false), name = $state(''), days = $state(90), reads = $state(false);
  const sending = new Sending();

  const makeFeed = () => sending.run(async () => {
    shown = { title: 'Your calendar link', secret: (await calendars.createCalendar({})).url, hint: 'Subscribe to it in your calendar. Whoever has it sees your shifts.' };
  });
  async function makeToken() {
    const { secret } = await access.createToken({ name, expiresIn: wire(days * DAY), role: reads ? Role.VIEWER : undefined });
    [shown, name] = [{ title: 'Your token', secret, hint: 'Whoever has it acts in your name.' }, ''];
  }

  offer(() => [
    { label: 'Make a calendar link', cli: 'calendar create', run: makeFeed },
    { label: 'Make a token', cli: 'token create NAME', run: () => (making = true) },
  ]);
</script>

<section>
  <h2>Calendar <small><button class="link" onclick={makeFeed}>Make a link</button></small></h2>
  <Problem text={sending.error} />
  <ul class="lines">
    {#each $feeds.data?.calendars ?? [] as { id, schedule, createdAt } (id)}
      <li>
        <p>{schedule ? `All shifts of ${schedule}` : 'Your shifts'} <small>since {localDate(moment(createdAt))}</small></p>
        <span class="verbs">
          <button class="link" onclick={() => (doomed = { title: 'the calendar link', warning: 'Calendars that use it get no more shifts.', revoke: () => calendars.revokeCalendar({ id }) })}>Revoke<span class="off"> {id}</span></button>
        </span>
      </li>
    {:else}
      <li class="dim">{$feeds.error ?? 'A link puts your shifts into your calendar'}</li>
    {/each}
  </ul>
</section>

<section>
  <h2>Tokens <small><button class="link" onclick={() => (making = true)}>Make a token</button></small></h2>
  <ul class="lines">
    {#each good as t (t.id)}
      <li>
        <p>
          <bdi>{t.name}</bdi>
          <small class="under">{word(Role[t.role])}, {t.lastUsedAt ? `used ${localDate(moment(t.lastUsedAt))}` : 'never used'}{t.expiresAt ? `, ends in ${Math.ceil((moment(t.expiresAt) - $now) / DAY)} d` : ''}</small>
        </p>
        <span class="verbs">
          <button class="link" onclick={() => (doomed = { title: t.name, warning: 'It ends at once, and so does all that was made with it.', revoke: () => access.revokeToken({ id: t.id }) })}>Revoke<span class="off"> {t.name}</span></button>
        </span>
      </li>
    {:else}
      <li class="dim">{$tokens.error ?? 'A token lets a script act in your name'}</li>
    {/each}
  </ul>
</section>

{#if making}
  <Dialog title="Make a token" verb="Make the token" submit={makeToken} onclose={() => (making = false)}>
    <label>What it is for <input required maxlength="120" dir="auto" bind:value={name} /></label>
    <label>Days until it ends <input type="number" required min="1" max="3650" bind:value={days} /></label>
    <label class="tick"><input type="checkbox" bind:checked={reads} /> It only reads</label>
  </Dialog>
{:else if shown}
  <Secret {...shown} onclose={() => (shown = undefined)} />
{:else if doomed}
  <Dialog title="Revoke {doomed.title}?" verb="Revoke it" submit={doomed.revoke} onclose={() => (doomed = undefined)}><p>{doomed.warning}</p></Dialog>
{/if}
