<!-- Edits the notification rules of contact methods that have none of their own. -->
<script lang="ts">
  import { Channel, Urgency } from '$proto/contact_pb';
  import { UserSchema, UserService, type User } from '$proto/user_pb';
  import { untrack } from 'svelte';
  import { client } from '../../api/client';
  import { Form } from '../../forms/form.svelte';
  import FormDialog from '../people/FormDialog.svelte';
  import { availableChannels, channelName, ruleFields } from './channels';

  const { user, onclose }: { user: User; onclose: () => void } = $props();
  const saved = untrack(() => user),
    users = client(UserService);
  const channels = [
    ...new Set(
      [...($availableChannels.data ?? []), ...saved.defaultRules, { channel: Channel.EMAIL }].map(
        ({ channel }) => channel,
      ),
    ),
  ];
  const form = new Form({
    schema: UserSchema,
    draft: `rules/${saved.name}`,
    saved,
    fields: [
      {
        kind: 'repeat',
        key: 'defaultRules',
        label: 'Rules',
        noun: 'rule',
        max: 10,
        blank: () => ({ channel: channels[0], urgency: Urgency.HIGH }),
        hint: 'A channel without a rule is notified immediately of high-urgency alerts. Email also gets low-urgency alerts.',
        fields: [
          {
            kind: 'choice',
            key: 'channel',
            label: 'Channel',
            choices: channels.map((value) => ({ value, label: channelName(value) })),
          },
          ...ruleFields,
        ],
      },
      {
        kind: 'toggle',
        key: 'noLowUrgencyFallback',
        inverted: true,
        label: 'Send low-urgency alerts even without a rule',
        hint: 'If no contact method has a low-urgency rule, they go to email, a quiet push or chat. Never a call.',
      },
    ],
    save: async (value, { updateMask }) => (await users.updateUser({ user: value, updateMask })).user,
    reload: async () => (await users.getUser({ name: saved.name })).user,
  });
</script>

<FormDialog {form} title="Default notification rules" verb="Save rules" {onclose} />
