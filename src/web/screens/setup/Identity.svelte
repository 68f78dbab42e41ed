<!-- Asks the admin for their name and login email address. -->
<script lang="ts">
  import { AccountSchema, type Account } from '$proto/account_pb';
  import { UserService } from '$proto/user_pb';
  import { create } from '@bufbuild/protobuf';
  import { untrack, type Snippet } from 'svelte';
  import { client, reasonOf } from '../../api/client';
  import Fields from '../../forms/Fields.svelte';
  import { FieldError, Form } from '../../forms/form.svelte';
  import FormFrame from '../../forms/FormFrame.svelte';
  import { accounts, adoptTimeZone } from '../people/accounts';
  import { incompleteDomain } from '../people/addresses';

  const { account, skip }: { account: Account; skip: Snippet } = $props();
  const users = client(UserService);

  async function save({ user, email }: Account) {
    if (email !== account.email && incompleteDomain(email)) throw new FieldError('email', incompleteDomain(email));
    const { name, displayName } = account.user!;
    if (user!.displayName !== displayName) await users.updateUser({ user: { name, displayName: user!.displayName } });
    await adoptTimeZone(account.user!);
    await accounts.setLoginEmail({ email }).catch((error) => {
      // Otherwise whoever holds a temporary credential could make their admin access permanent.
      if (reasonOf(error) !== 'ROLE_TOO_LOW') throw error;
      throw new FieldError(
        'email',
        'Your name is saved, but a temporary or restricted login cannot set an admin’s address. ' +
          'Skip this step, and add the address after a login without these limits.',
      );
    });
  }

  const form = new Form<Account>({
    schema: AccountSchema,
    draft: 'setup/identity',
    saved: untrack(() =>
      create(AccountSchema, {
        user: { displayName: account.user!.displayName },
        email: account.emailSuspended ? '' : account.email,
      }),
    ),
    fields: [
      {
        kind: 'text',
        key: 'user.displayName',
        label: 'Full name',
        required: true,
        half: true,
        hint: 'Shown in invitations, pages and timelines.',
      },
      {
        kind: 'text',
        key: 'email',
        type: 'email',
        label: 'Email address',
        required: true,
        half: true,
        hint: 'Gets your login links once there is an email provider. Whoever reads it can log in as an admin.',
      },
    ],
    save,
  });
</script>

<FormFrame {form}>
  <Fields {form} />
  <div class="actions"><button class="go" aria-disabled={form.busy}>Save and continue</button>{@render skip()}</div>
</FormFrame>
