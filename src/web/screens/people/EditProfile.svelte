<!-- Edits a user's name, time zone and login email address. -->
<script lang="ts">
  import { AccountSchema, type Account } from '$proto/account_pb';
  import { UserService } from '$proto/user_pb';
  import { create } from '@bufbuild/protobuf';
  import { untrack } from 'svelte';
  import { client } from '../../api/client';
  import { timeZoneField } from '../../forms/common';
  import { FieldError, Form } from '../../forms/form.svelte';
  import { me } from '../../shell/who.svelte';
  import { accounts, isPerson } from './accounts';
  import { incompleteDomain } from './addresses';
  import FormDialog from './FormDialog.svelte';

  const { account, onclose }: { account: Account; onclose: () => void } = $props();
  const name = untrack(() => account.user!.name);
  // A suspended address shows as empty, so that entering it again is a change.
  const editable = ({ user, email, emailSuspended }: Account) =>
    create(AccountSchema, { user, email: emailSuspended ? '' : email });

  const form: Form<Account> = new Form({
    schema: AccountSchema,
    draft: `profile/${name}`,
    saved: untrack(() => editable(account)),
    fields: [
      { kind: 'text', key: 'user.displayName', label: 'Full name', required: true, mayStayEmpty: true },
      {
        kind: 'text',
        key: 'email',
        type: 'email',
        label: 'Login email',
        when: isPerson,
        hint: me.admin
          ? 'Whoever reads this mailbox can log in to the account.'
          : 'Receives your login links. It must be one of your verified contact methods.',
      },
      {
        ...timeZoneField,
        key: 'user.timeZone',
        hint: "If empty, the console uses the browser's zone, and messages use your schedule's zone or UTC.",
      },
      { kind: 'toggle', key: 'user.noReports', inverted: true, label: 'Send reports on owned services by email' },
      {
        kind: 'toggle',
        key: 'user.auditor',
        label: 'Auditor',
        when: () => me.admin,
        hint: 'Can read the audit log and export the audit evidence, without being an admin.',
      },
    ],
    async save({ user, email }, { updateMask: { paths } }) {
      if (paths.includes('email')) {
        if (incompleteDomain(email)) throw new FieldError('email', incompleteDomain(email));
        await accounts.setLoginEmail({ user: name, email });
      }
      if (!paths.includes('user')) return;
      const updateMask = { paths: ['display_name', 'time_zone', 'no_reports'] };
      if (me.admin && user!.auditor !== form.base.user!.auditor) updateMask.paths.push('auditor');
      await client(UserService).updateUser({ user: { ...user!, revision: form.base.user!.revision }, updateMask });
    },
    reload: async () => editable((await accounts.listAccounts({ user: name })).accounts[0]),
  });
</script>

<FormDialog {form} title="Edit profile" verb="Save profile" {onclose} />
