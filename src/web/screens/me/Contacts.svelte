<!-- The reader's contacts and their rules. -->
<script lang="ts" module>
  import { Channel, ContactService } from '$proto/contact_pb';
  import { client } from '../../api/client';

  export const contacts = client(ContactService);

  // Each channel's name, and what its address is.
  const channels: Record<number, [string, string]> = {
    [Channel.VOICE]: ['Phone call', 'Number, such as +15551230100'],
    [Channel.SMS]: ['SMS', 'Number, such as +15551230100'],
    [Channel.PUSHOVER]: ['Pushover', 'User key'],
    [Channel.NTFY]: ['ntfy', 'Topic'],
    [Channel.WEB_PUSH]: ['Web push', ''],
    [Channel.EMAIL]: ['Mail', 'Address'],
    [Channel.SLACK]: ['Slack', 'Member id'],
    [Channel.MATTERMOST]: ['Mattermost', 'Name, such as @ada'],
    [Channel.WEBHOOK]: ['Webhook', 'A name that the receiver knows'],
    [Channel.EXEC]: ['Program', 'A name that the program knows'],
  };
  export const channelName = (channel: Channel) => channels[channel]?.[0] ?? Channel[channel]?.toLowerCase() ?? 'Other';
</script>

<script lang="ts">
  import { AccessService } from '$proto/access_pb';
  import { Urgency, type Contact } from '$proto/contact_pb';
  import { writeJson } from '../../api/json';
  import { duration, MINUTE, span } from '../../api/time';
  import Dialog from '../../parts/Dialog.svelte';
  import Fault from '../../parts/Fault.svelte';
  import When from '../../parts/When.svelte';
  import Device from './Device.svelte';

  // served: the channels that have a provider.
  let { list, served, pushKey }: { list: Contact[]; served: Channel[]; pushKey: Uint8Array } = $props();
  const typed = $derived(served.filter((c) => c !== Channel.WEB_PUSH)); // these have an address to type
  let device = $state<Device>(), here = $state.raw<Contact>();

  let doing = $state<'add' | 'verify' | 'rules' | 'delete' | 'adopt'>();
  let chosen = $state.raw<Contact>();
  let channel = $state(Channel.UNSPECIFIED), address = $state(''), code = $state('');
  let own = $state(false), high = $state(''), low = $state('');

  const delays = (c: Contact, urgency: Urgency) => c.rules.filter((r) => r.urgency === urgency).map((r) => span(r.after)).sort((a, b) => a - b);
  function rulesOf(c: Contact) {
    const say = (title: string, all: number[]) => all.length && `${title}: ${all.map((ms) => (ms ? `after ${duration(ms)}` : 'at once')).join(', ')}`;
    return [say('Urgent', delays(c, Urgency.HIGH)), say('Low urgency', delays(c, Urgency.LOW))].filter(Boolean).join('. ') || 'Only if another one fails';
  }

  export function add() {
    if (typed.length) [doing, channel, address] = ['add', typed[0], ''];
    else void device?.add();
  }
  export function begin(what: typeof doing, c: Contact) {
    const minutes = (urgency: Urgency) => delays(c, urgency).map((ms) => +(ms / MINUTE).toFixed(2)).join(', ');
    [doing, chosen, code, own, high, low] = [what, c, '', c.ownRules, minutes(Urgency.HIGH), minutes(Urgency.LOW)];
  }

  let made: Contact | undefined; // its code is asked for next
  async function create() {
    ({ contact: made } = await contacts.createContact({ contact: { channel, address: address.trim() } }));
  }
  function close() {
    doing = undefined;
    if (made) begin('verify', made);
    made = undefined;
  }
  function saveRules() {
    const withUnit = (delay: string) => (isNaN(+delay) ? delay : `${Math.round(+delay * 60)}s`);
    const parse = (text: string, urgency: Urgency) => text.split(',').filter((delay) => delay.trim()).map((delay) => ({ urgency, after: withUnit(delay) }));
    const rules = own ? [...parse(high, Urgency.HIGH), ...parse(low, Urgency.LOW)] : [];
    return writeJson('ContactService/UpdateContact', { contact: { id: chosen!.id, rules, ownRules: own }, updateMask: own ? 'rules,ownRules' : 'ownRules' });
  }
</script>

<section>
  <h2>Contacts {#if typed.length}<small><button class="link" onclick={add}>Add a contact</button></small>{/if}</h2>
  <ul class="lines">
    {#each list as c (c.id)}
      <li>
        <p>
          <b>{channelName(c.channel)}</b> <bdi>{c.address}</bdi>{#if c.id === here?.id}, this device{/if}
          <small class="under">
            {#if !c.verified}Waits for its code{:else if c.disabled}<Fault>Switched off</Fault>
            {:else if !served.includes(c.channel)}<Fault>No provider sends to it</Fault>{:else}{rulesOf(c)}{/if}
          </small>
          {#if c.orphaned}<small class="under"><Fault>Gets pages, but cannot answer them: the access that added it was revoked</Fault></small>{/if}
          {#if c.lastResult}<small class="under">Last message: {c.lastResult}</small>{/if}
          {#if c.testAt}<small class="under">A test comes at <When at={c.testAt} /></small>{/if}
        </p>
        <span class="verbs">
          {#if c.orphaned}<button class="link" onclick={() => begin('adopt', c)}>It is mine<span class="off">: {c.address}</span></button>{/if}
          <button class="link" data-row onclick={() => begin(c.verified ? 'rules' : 'verify', c)}>{c.verified ? 'Rules' : 'Enter the code'}<span class="off"> of {c.address}</span></button>
          <button class="link" onclick={() => begin('delete', c)}>Delete<span class="off"> {c.address}</span></button>
        </span>
      </li>
    {:else}
      <li class="dim"><p>{#if served.length}None yet{:else}An admin first adds a provider: <code>watchfire provider add</code>{/if}</p></li>
    {/each}
    {#if served.includes(Channel.WEB_PUSH)}<Device {list} {pushKey} bind:own={here} bind:this={device} />{/if}
  </ul>
</section>

{#if doing === 'adopt'}
  <Dialog title="Is this yours?" verb="Yes, let it answer" submit={() => client(AccessService).adoptGrants({ ids: [chosen!.id] })} onclose={close}>
    <p>Whoever has <b><bdi>{chosen?.address}</bdi></b> will answer alerts in your name. If you do not know it, delete it.</p>
  </Dialog>
{:else if doing === 'add'}
  <Dialog title="Add a contact" verb="Send a code" submit={create} onclose={close}>
    <label>How <select bind:value={channel}>{#each typed as c (c)}<option value={c}>{channelName(c)}</option>{/each}</select></label>
    <label>{channels[channel]?.[1] ?? 'Address'} <input required autocapitalize="off" spellcheck="false" bind:value={address} /></label>
  </Dialog>
{:else if doing === 'verify'}
  <Dialog title="Enter the code" verb="Verify" submit={() => contacts.verifyContact({ contactId: chosen!.id, code })} onclose={close}>
    <label>Six digits, sent to {chosen!.address} <input required inputmode="numeric" autocomplete="one-time-code" pattern={'\\d{6}'} bind:value={code} /></label>
  </Dialog>
{:else if doing === 'rules'}
  <Dialog title="When {chosen!.address} is paged" verb="Save the rules" submit={saveRules} onclose={close}>
    <label class="tick"><input type="checkbox" bind:checked={own} /> By its own rules, not by your defaults</label>
    {#if own}
      <label>Minutes after an urgent alert comes to you: “0, 5, 1h30m” is three times <input bind:value={high} /></label>
      <label>Minutes after one of low urgency. Empty: never <input bind:value={low} /></label>
    {:else}
      <p class="dim">Set your defaults with <code>watchfire user profile {chosen!.user} --rule "sms high 2m"</code></p>
    {/if}
  </Dialog>
{:else if doing === 'delete'}
  <Dialog title="Delete {chosen!.address}?" verb="Delete the contact" submit={() => contacts.deleteContact({ contactId: chosen!.id })} onclose={close}>
    <p>No page goes there any more.{list.some((c) => c !== chosen && c.verified && !c.disabled) ? '' : ' You have no other contact: nothing can wake you then.'}</p>
  </Dialog>
{/if}
