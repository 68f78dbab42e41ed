<!-- The row that makes this device a contact, as long as it is none. The service worker enters the code. -->
<script lang="ts">
  import { Channel, type Contact } from '$proto/contact_pb';
  import { previewTogether } from '../../forms/dryRun';
  import Icon from '../../parts/Icon.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { Sending } from '../../parts/sending.svelte';
  import { contacts } from './channels';

  // own: this device's contact.
  let { list, pushKey, own = $bindable() }: { list: Contact[]; pushKey: Uint8Array; own?: Contact } = $props();

  const able = 'PushManager' in window,
    sending = new Sending();
  let digits = $state(''),
    stale = $state(false);

  // The name of its contact ends with the first digits of the endpoint's hash.
  async function recognize() {
    const found = await (await navigator.serviceWorker.getRegistration())?.pushManager.getSubscription();
    if (!found) return;
    const hash = await crypto.subtle.digest('SHA-256', new TextEncoder().encode(found.endpoint));
    digits = new DataView(hash).getUint16(0).toString(16).padStart(4, '0');
    stale = `${new Uint8Array(found.options.applicationServerKey!)}` !== `${pushKey}`;
  }
  if (able) recognize().catch(() => undefined);
  $effect(
    () => void (own = list.find((c) => digits && c.channel === Channel.WEB_PUSH && c.address.endsWith(` ${digits}`))),
  );

  // Safari asks for the permission only while the tap lasts, so nothing is awaited before.
  const add = () =>
    sending.run(async () => {
      const permission = able ? await Notification.requestPermission() : undefined,
        old = own;
      const subscription = await (await import('./device')).subscribe(permission, pushKey);
      previewTogether(() => []); // the new subscription replaces the old one, so nothing is lost
      if (old) await contacts.deleteContact({ contactId: old.id });
      await contacts.createContact({
        contact: { channel: Channel.WEB_PUSH, ...(old?.ownRules && { ownRules: true, rules: old.rules }) },
        subscription,
      });
      await recognize();
    });
</script>

{#if !own?.verified || own.disabled || stale}
  <li>
    <span class="tile"><Icon name="push" /></span>
    <div class="grow">
      <b>This device</b>
      <small>
        {#if !able}This browser does not support web push. On an iPhone, stay logged in here in Safari, and tap Share,
          then Add to Home Screen. Open Watchfire from the Home Screen, and choose Page this device in Profile.
        {:else if own && !own.verified && !own.disabled}Verifies itself when its code arrives.
        {:else}Receives no pages.{/if}
      </small>
      {#if able}<div class="actions">
          <button class="compact" aria-disabled={sending.busy} onclick={add}>Page this device</button>
        </div>{/if}
    </div>
  </li>
  {#if sending.error}<li><Problem text={sending.error} /></li>{/if}
{/if}
