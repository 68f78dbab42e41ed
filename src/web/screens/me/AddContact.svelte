<!-- Adds a contact method for the caller, or proposes one for another user. -->
<script lang="ts">
  import type { Account } from '$proto/account_pb';
  import { Channel, ContactSchema, type Contact } from '$proto/contact_pb';
  import { untrack } from 'svelte';
  import Field from '../../forms/Field.svelte';
  import { Form } from '../../forms/form.svelte';
  import { me, nameOf } from '../../shell/who.svelte';
  import { accounts } from '../people/accounts';
  import FormDialog from '../people/FormDialog.svelte';
  import { availableChannels, channelName, contacts } from './channels';

  const { account, onclose }: { account: Account; onclose: (added?: Contact) => void } = $props();
  const user = untrack(() => account.user!.name),
    own = user === me.name;
  const channels = $availableChannels.data!.filter(({ channel }) => channel !== Channel.WEB_PUSH);
  let added: Contact | undefined;

  const form = new Form({
    schema: ContactSchema,
    draft: `contact/${user}`,
    initial: { channel: (channels.find(({ channel }) => channel !== Channel.EMAIL) ?? channels[0]).channel }, // email wakes nobody
    fields: [
      {
        kind: 'choice',
        key: 'channel',
        label: 'Channel',
        choices: channels.map(({ channel }) => ({ value: channel, label: channelName(channel) })),
      },
    ],
    async save({ channel, address }): Promise<void> {
      const contact = { channel, address: phone ? address.replace(/\(0\)|[\s().-]/g, '') : address.trim() };
      if (own) added = (await contacts.createContact({ contact })).contact;
      else await accounts.proposeContacts({ user, contacts: [...account.proposedContacts, contact] });
    },
  });
  const info = $derived(channels.find(({ channel }) => channel === form.value.channel) ?? channels[0]);
  const phone = $derived(info.channel === Channel.SMS || info.channel === Channel.VOICE);
  const type = $derived(info.channel === Channel.EMAIL ? 'email' : phone ? 'tel' : undefined);
</script>

<FormDialog
  {form}
  title="{own ? 'Add' : 'Propose'} a contact method"
  verb={own ? 'Send code' : 'Propose'}
  onclose={() => onclose(added)}
>
  <Field
    {form}
    field={{
      kind: 'text',
      key: 'address',
      type,
      required: true,
      label: info.addressLabel,
      hint: info.addressHint,
      placeholder: info.addressExample,
    }}
  />
  {#if !own}<p class="dim">
      It receives nothing until <bdi>{nameOf(user)}</bdi> confirms it, in their profile or through an invitation.
    </p>{/if}
</FormDialog>
