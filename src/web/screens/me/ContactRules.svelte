<!-- Edits when one contact method is notified. -->
<script lang="ts">
  import { ContactSchema, Urgency, type Contact } from '$proto/contact_pb';
  import { untrack } from 'svelte';
  import { Form } from '../../forms/form.svelte';
  import FormDialog from '../people/FormDialog.svelte';
  import { contacts, ruleFields } from './channels';

  const { contact, onclose }: { contact: Contact; onclose: () => void } = $props();
  const saved = untrack(() => contact);
  const form = new Form({
    schema: ContactSchema,
    draft: `contact/${saved.id}`,
    saved,
    fields: [
      { kind: 'toggle', key: 'disabled', inverted: true, label: 'Enabled' },
      {
        kind: 'toggle',
        key: 'noUpdates',
        inverted: true,
        label: 'Also notify when an alert is acknowledged or resolved',
      },
      { kind: 'toggle', key: 'ownRules', inverted: true, label: 'Use the default notification rules' },
      {
        kind: 'repeat',
        key: 'rules',
        label: 'Notification rules',
        noun: 'rule',
        max: 10,
        fields: [...ruleFields],
        blank: () => ({ urgency: Urgency.HIGH }),
        when: ({ ownRules }) => ownRules,
        hint: 'Without rules, this contact method is used only when another one fails.',
      },
    ],
    async save(value, { updateMask }) {
      const paths = updateMask.paths.filter((path) => value.ownRules || path !== 'rules'); // sending rules sets own_rules
      await contacts.updateContact({ contact: value, updateMask: { paths } });
    },
    reload: async () => (await contacts.listContacts({ user: saved.user })).contacts.find(({ id }) => id === saved.id),
  });
</script>

<FormDialog {form} title="Edit {saved.address}" verb="Save contact method" {onclose} />
