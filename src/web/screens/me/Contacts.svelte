<!-- The contact methods of a user, by default the caller, who must be at least a responder. -->
<script lang="ts">
  import { AccessService } from '$proto/access_pb';
  import { Channel, type Contact } from '$proto/contact_pb';
  import { untrack } from 'svelte';
  import { ContactService } from '$proto/contact_service_pb';
  import { client } from '../../api/client';
  import { query } from '../../api/live';
  import { moment, now } from '../../api/time';
  import Consequences from '../../forms/Consequences.svelte';
  import Dialog from '../../parts/Dialog.svelte';
  import Empty from '../../parts/Empty.svelte';
  import Icon from '../../parts/Icon.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { Sending } from '../../parts/sending.svelte';
  import When from '../../parts/When.svelte';
  import { param } from '../../shell/router.svelte';
  import { me, myName, nameOf } from '../../shell/who.svelte';
  import { accountOf, changesAccounts, getsUrgentAlerts } from '../people/accounts';
  import { availableChannels, channelIcon, channelName, contacts, describeRules, shownAddress } from './channels';
  import Device from './Device.svelte';
  import { canRingMuted, type Phone } from './phones';
  import Proposals from './Proposals.svelte';
  import VerifyContact from './VerifyContact.svelte';

  let {
    user,
    ondialog,
    mutedTestLater,
  }: { user?: string; mutedTestLater?: boolean; ondialog?: (open: boolean) => void } = $props();
  const account = accountOf(untrack(() => user)),
    adding = param('add'),
    sending = new Sending();
  const card = query(
    () => contacts.getContactCard({}),
    () => false,
  );
  const found = query(
    async () => contacts.listContacts({ user: user ?? (await myName()) }),
    (event) =>
      changesAccounts(event) ||
      (event.what.case === 'pager' && !!event.what.value.contactId && event.what.value.users.includes(user ?? me.name)),
  );

  const list = $derived($found.data?.contacts ?? []),
    proposed = $derived(!!$account.data?.proposedContacts.length);
  const own = $derived(!user || user === me.name),
    editable = $derived(own || me.admin);
  const served = $derived($availableChannels.data?.map(({ channel }) => channel) ?? []);
  const mayAdd = $derived(editable && served.some((channel) => channel !== Channel.WEB_PUSH));
  let thisDevice = $state.raw<Contact>(),
    editingDefaults = $state(false);
  let dialog = $state.raw<{ action: 'verify' | 'muted' | 'edit' | 'delete' | 'adopt'; contact: Contact }>();
  const close = () => (dialog = undefined);
  let phone = $state<Phone>();
  $effect(() => ondialog?.(!!dialog));

  const muted = param('muted'); // set by the setup's link
  $effect(() => {
    const contact =
      own && muted.value && list.find((one) => one.verified && !one.disabled && canRingMuted(one.channel));
    if (!contact) return;
    dialog = { action: 'muted', contact };
    muted.value = '';
  });

  function verified(contact: Contact, done: boolean): void {
    dialog =
      done && own && !mutedTestLater && (phone || canRingMuted(contact.channel))
        ? { action: 'muted', contact }
        : undefined;
  }

  function added(contact?: Contact, device?: Phone) {
    phone = device;
    adding.value = '';
    if (contact) dialog = { action: 'verify', contact };
  }

  const RESEND_MS = 30_000; // a code needs time to arrive, and a new one replaces it
  const resend = (contact: Contact) =>
    sending.run(async () => {
      await contacts.deleteContact({ contactId: contact.id });
      added(
        (await contacts.createContact({ contact: { ...contact, rules: contact.ownRules ? contact.rules : [] } }))
          .contact,
        phone,
      );
    });
</script>

{#snippet action(label: string, contact: Contact, onclick: () => unknown)}
  <button class="compact" aria-label="{label}: {channelName(contact.channel)} {shownAddress(contact)}" {onclick}>
    {label}
  </button>
{/snippet}

<Problem text={$found.error ?? $account.error ?? $availableChannels.error ?? sending.error} />
{#if $account.data && $found.data && $availableChannels.data}
  {#if proposed}<Proposals account={$account.data} />{/if}
  <section class="card">
    <header><h2>Contact methods</h2></header>
    {#if !served.length}
      <Empty
        of={$availableChannels}
        title="No provider yet"
        text="An admin has to add a provider before Watchfire can send pages."
      >
        {#if me.admin}<a class="button" href="/providers/new">Add provider</a>{/if}
      </Empty>
    {/if}
    <ul class="list top">
      {#each list as contact (contact.id)}
        <li>
          <span class="tile"><Icon name={channelIcon(contact.channel)} /></span>
          <div class="grow">
            <p>
              <b>{channelName(contact.channel)}</b>
              <bdi>{shownAddress(contact)}</bdi>{#if contact.id === thisDevice?.id}, this device{/if}
            </p>
            {#if !contact.verified}<span class="badge warn">Not verified</span>
            {:else if contact.disabled}<span class="badge fire">Disabled</span>
            {:else if !served.includes(contact.channel)}<span class="badge fire">No provider for this channel</span>
            {:else}<small>{describeRules(contact) || 'Used only when another contact method fails'}</small>{/if}
            {#if contact.orphaned}<small class="fire">
                Receives pages but cannot acknowledge them, because the credential that added it was revoked.
              </small>{/if}
            {#if contact.lastResult}<small>Last message: {contact.lastResultDescription}</small>{/if}
            {#if contact.testAt}<small>Test page scheduled for <When at={contact.testAt} /></small>{/if}
            {#if editable}
              <div class="actions">
                {#if contact.orphaned}{@render action(
                    'Reactivate',
                    contact,
                    () => (dialog = { action: 'adopt', contact }),
                  )}{/if}
                {#if contact.verified}
                  {#if own && !contact.disabled}{@render action('Test', contact, () =>
                      sending.run(() => contacts.testContact({ contactId: contact.id })),
                    )}{/if}
                  {#if own && !contact.disabled && canRingMuted(contact.channel)}{@render action(
                      'Test muted',
                      contact,
                      () => (dialog = { action: 'muted', contact }),
                    )}{/if}
                  {@render action('Edit', contact, () => (dialog = { action: 'edit', contact }))}
                {:else}
                  {@render action('Enter code', contact, () => (dialog = { action: 'verify', contact }))}
                  {#if contact.channel !== Channel.WEB_PUSH}
                    {const wait = $derived(Math.ceil((moment(contact.updatedAt) + RESEND_MS - $now) / 1000))}
                    {#if wait > 0}<button class="compact" disabled>Resend code in {wait} s</button>
                    {:else}{@render action('Resend code', contact, () => resend(contact))}{/if}
                  {/if}
                {/if}
                {@render action('Delete', contact, () => (dialog = { action: 'delete', contact }))}
              </div>
            {/if}
          </div>
        </li>
      {:else}
        {#if served.length}<li class="dim">No contact method yet.</li>{/if}
      {/each}
      {#each $found.data.matchedChannels as channel (channel)}
        <li>
          <span class="tile"><Icon name={channelIcon(channel)} /></span>
          <div class="grow">
            <p><b>{channelName(channel)}</b> {channel === Channel.SLACK ? $found.data.matchedSlackMember : ''}</p>
            <small>Matched by email address. Commands and buttons work, but no pages go there.</small>
            {#if own}
              <div class="actions">
                <button
                  class="compact"
                  onclick={() => sending.run(() => contacts.createContact({ contact: { channel } }))}
                >
                  Page me in {channelName(channel)} too
                </button>
              </div>
            {/if}
          </div>
        </li>
      {/each}
      {#if own && $card.data && served.includes(Channel.WEB_PUSH)}<Device
          {list}
          pushKey={$card.data.webPushKey}
          bind:own={thisDevice}
        />{/if}
    </ul>
    {#if mayAdd || (editable && list.length)}
      <footer>
        {#if mayAdd}
          <button
            class={{ go: own && !list.some((contact) => !contact.verified || getsUrgentAlerts(contact)) && !proposed }}
            onclick={() => (adding.value = '1')}
          >
            <Icon name="plus" />Add contact method
          </button>
        {/if}
        {#if list.length || !own}<button onclick={() => (editingDefaults = true)}>
            Default notification rules
          </button>{/if}
      </footer>
    {/if}
  </section>

  {#if adding.value && mayAdd}
    {#await import('./AddContact.svelte') then { default: AddContact }}
      <AddContact account={$account.data} onclose={added} />
    {/await}
  {:else if editingDefaults}
    {#await import('./DefaultRules.svelte') then { default: DefaultRules }}
      <DefaultRules user={$account.data.user!} onclose={() => (editingDefaults = false)} />
    {/await}
  {:else if dialog}
    {const contact = $derived(list.find(({ id }) => id === dialog!.contact.id) ?? dialog.contact)}
    {#if dialog.action === 'verify'}
      <VerifyContact account={$account.data} {contact} onclose={(done) => verified(contact, done)} />
    {:else if dialog.action === 'muted'}
      {#await import('./MutedTest.svelte') then { default: MutedTest }}
        <MutedTest {contact} card={$card.data} bind:phone onclose={close} />
      {/await}
    {:else if dialog.action === 'edit'}
      {#await import('./ContactRules.svelte') then { default: ContactRules }}
        <ContactRules {contact} onclose={close} />
      {/await}
    {:else if dialog.action === 'adopt'}
      <Dialog
        title="Reactivate {shownAddress(contact)}?"
        verb="Reactivate"
        submit={() => client(AccessService).adoptGrants({ ids: [contact.id] })}
        onclose={close}
      >
        <p>
          Whoever receives its messages can acknowledge and resolve alerts as {nameOf(contact.user)}. If you do not
          recognise the address, delete it.
        </p>
      </Dialog>
    {:else}
      <Dialog
        title="Delete {shownAddress(contact)}?"
        verb="Delete contact method"
        danger
        submit={() => contacts.deleteContact({ contactId: contact.id })}
        onclose={close}
      >
        <p>It receives no more pages, and open alerts that were acknowledged through it page again.</p>
        <Consequences calls={[[ContactService.method.deleteContact, { contactId: contact.id }]]} />
      </Dialog>
    {/if}
  {/if}
{/if}
