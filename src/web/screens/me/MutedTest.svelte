<!-- Guides the caller through the phone's settings, and sends an urgent test page to the muted phone. -->
<script lang="ts">
  import { timestampFromMs } from '@bufbuild/protobuf/wkt';
  import { Channel, type Contact } from '$proto/contact_pb';
  import type { GetContactCardResponse } from '$proto/contact_service_pb';
  import { clock } from '../../api/time';
  import { download } from '../../api/words';
  import Dialog from '../../parts/Dialog.svelte';
  import { channelName } from './channels';
  import PhoneChoice from './PhoneChoice.svelte';
  import { methodFor, methods, type Phone } from './phones';
  import TestFailures from './TestFailures.svelte';
  import { TestPages } from './testPages.svelte';

  interface Props {
    contact: Contact;
    card?: GetContactCardResponse;
    phone?: Phone;
    onclose: () => void;
  }
  let { contact, card, phone = $bindable(), onclose }: Props = $props();

  const DELAY_S = 10; // time to lock the phone that shows this dialog
  const test = new TestPages();
  const method = $derived(phone && methodFor(phone, contact.channel));
  const byNumber = $derived(contact.channel === Channel.SMS || contact.channel === Channel.VOICE);
  let progress = $state<'ready' | 'waiting' | 'sent' | 'silent'>('ready');
  const stage = $derived(test.failures.length ? 'ready' : progress);

  async function send(): Promise<void> {
    progress = 'ready';
    const at = timestampFromMs(Math.round(clock()) + DELAY_S * 1000);
    if (await test.send({ contactId: contact.id, at })) progress = 'waiting';
  }

  $effect(() => {
    const timer = progress === 'waiting' ? setTimeout(() => (progress = 'sent'), DELAY_S * 1000) : undefined;
    return () => clearTimeout(timer);
  });
</script>

<Dialog title="Test on your muted phone" {onclose}>
  <PhoneChoice {phone} onchange={(choice) => (phone = choice)} />
  {#if phone && !method}
    <p class="notice warn">
      Do not count on {channelName(contact.channel)} to ring on a muted {phone}. Add
      {channelName(methods[phone][0].channel)} as well.
    </p>
  {/if}
  <ol>
    {#each method?.steps ?? [] as step (step)}<li>{step}</li>{/each}
    <li>Silence the phone as you do at night.</li>
    <li>Send the test, and lock the phone. The test follows after {DELAY_S} seconds.</li>
  </ol>
  <div role="status">
    {#if stage === 'waiting'}
      <b>Lock the phone now.</b>
    {:else if stage === 'sent'}
      <b>Did the phone ring?</b>
    {:else if stage === 'silent'}
      <p class="notice warn">
        This contact method will not wake you yet. If the test arrived silently, check the settings above. If it did not
        arrive, check the phone’s connection.
      </p>
    {/if}
    {#if stage === 'sent' || stage === 'silent'}<p><small>Last message: {contact.lastResultDescription}</small></p>{/if}
  </div>
  <TestFailures of={test} />
  <div class="row wrap">
    {#if stage === 'ready' || stage === 'silent'}
      <button type="button" class="go" aria-disabled={test.sending.busy} onclick={send}>Send test page</button>
      {#if byNumber && card?.numbers.length}
        <button type="button" onclick={() => download('watchfire.vcf', 'text/vcard', card!.vcard)}>
          Save contact card
        </button>
      {/if}
    {:else if stage === 'sent'}
      <button type="button" class="go" onclick={onclose}>Yes, it rang</button>
      <button type="button" onclick={() => (progress = 'silent')}>No</button>
    {/if}
  </div>
</Dialog>

<style>
  ol {
    display: grid;
    gap: var(--s2);
    padding-inline-start: 1.5em;
    list-style: decimal;
  }
</style>
