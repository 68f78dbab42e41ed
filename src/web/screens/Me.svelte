<!-- How the reader is reached, and what acts in their name. -->
<script lang="ts">
  import { Role } from '$proto/common_pb';
  import { ProviderService } from '$proto/provider_pb';
  import { UserService } from '$proto/user_pb';
  import { client } from '../api/client';
  import { users } from '../api/cluster';
  import { query } from '../api/live';
  import { changes, count, download, word } from '../api/words';
  import Dialog from '../parts/Dialog.svelte';
  import Loading from '../parts/Loading.svelte';
  import Problem from '../parts/Problem.svelte';
  import { Sending } from '../parts/sending.svelte';
  import Title from '../parts/Title.svelte';
  import { offer } from '../shell/actions.svelte';
  import { me, myName, nameOf } from '../shell/who.svelte';
  import '../style/sheets.css';
  import Access from './me/Access.svelte';
  import Contacts, { contacts } from './me/Contacts.svelte';
  import Sessions from './me/Sessions.svelte';

  // A viewer has no contacts, and may not ask for any.
  const answer = query(async () => {
    const user = await myName();
    if (!me.responds) return null;
    const [{ contacts: list }, card, { providers }] = await Promise.all([
      contacts.listContacts({ user }), contacts.getContactCard({}), client(ProviderService).listProviders({ pageSize: 1000 }),
    ]);
    return { list, card, served: [...new Set(providers.filter((p) => !p.disabled).map((p) => p.channel))] };
  }, (event) => changes('contact', 'provider', 'user')(event) || event.what.case === 'access' || (event.what.case === 'pager' && !!event.what.value.contactId));

  const user = $derived($users.data?.get(me.name));
  const ready = $derived($answer.data?.list.filter((c) => c.verified && !c.disabled) ?? []);
  const waiting = $derived($answer.data?.list.find((c) => !c.verified));
  let list = $state<Contacts>(), tested = $state(0);
  const sending = new Sending();
  const test = () => sending.run(async () => (tested = (await contacts.testContact({})).contactIds.length));

  let editing = $state(false), displayName = $state(''), timeZone = $state('');
  function edit() {
    [editing, displayName, timeZone] = [true, user!.displayName, user!.timeZone || Intl.DateTimeFormat().resolvedOptions().timeZone];
  }
  const save = () => client(UserService).updateUser({ user: { name: me.name, displayName, timeZone }, updateMask: { paths: ['display_name', 'time_zone'] } });

  offer(() => [ready.length > 0 && { label: 'Send me a test page', key: 't', cli: 'me test', run: test }]);
</script>

<Title text="Me" />

<main class="page">
  {#if !user}
    <Loading title="Me" error={$users.error} />
  {:else}
    <header>
      <div>
        <h1><bdi>{nameOf(me.name)}</bdi></h1>
        <p class="dim">{[me.name, word(Role[user.role]).toLowerCase(), user.timeZone].filter(Boolean).join(', ')}. <button class="link" onclick={edit}>Change</button></p>
      </div>
    </header>
    <Problem text={$answer.error} />

    {#if ready.length}
      <section class="ask" aria-label="A test">
        <p role="status">
          <b>{tested ? `A test is on its way to ${count(tested, 'contact')}` : 'Would a page wake you?'}</b><br />
          <small>{tested ? 'Each contact shows what became of it' : 'Try it with the phone on silent'}</small>
        </p>
        <Problem text={sending.error} />
        <button class="go" aria-disabled={sending.busy} onclick={test}>{sending.busy ? 'Sending' : 'Send me a test page'} <kbd>t</kbd></button>
      </section>
    {:else if $answer.data?.served.length}
      <section class="ask" aria-label="No contact">
        <p><b>No page can reach you</b><br /><small>{waiting ? `${waiting.address} waits for its code` : 'A contact takes a minute'}</small></p>
        <button class="go" onclick={() => (waiting ? list?.begin('verify', waiting) : list?.add())}>{waiting ? 'Enter the code' : 'Add a contact'}</button>
      </section>
    {/if}

    <div class="pair even">
      {#if $answer.data}
        {const { card, served } = $derived($answer.data)}
        <div class="stack">
          <Contacts list={$answer.data.list} {served} pushKey={card.webPushKey} bind:this={list} />
          <section>
            <h2>Make this phone ring at night</h2>
            <ul class="lines">
              <li>
                <p>{card.numbers.length ? `Pages come from ${card.numbers.join(', ')}` : 'No provider calls or sends SMS yet'}</p>
                {#if card.numbers.length}
                  <span class="verbs"><button class="link" onclick={() => download('watchfire.vcf', 'text/vcard', card.vcard)}>Save the card</button></span>
                {/if}
              </li>
              {#each card.advice as line (line)}
                {const [, phone, how] = $derived(/^([^:]{1,30}:) (.*)/s.exec(line) ?? ['', '', line])}
                <li><p><b>{phone}</b> <span class="dim">{how}</span></p></li>
              {/each}
            </ul>
          </section>
        </div>
      {/if}
      <div class="stack"><Access /><Sessions /></div>
    </div>
  {/if}
</main>

{#if editing}
  <Dialog title="Your name and zone" verb="Save" submit={save} onclose={() => (editing = false)}>
    <label>Name in announcements <input maxlength="120" dir="auto" bind:value={displayName} /></label>
    <label>Time zone, by which reports judge your nights <input list="zones" bind:value={timeZone} /></label>
    <datalist id="zones">{#each Intl.supportedValuesOf('timeZone') as zone (zone)}<option value={zone}></option>{/each}</datalist>
  </Dialog>
{/if}
