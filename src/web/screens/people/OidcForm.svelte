<!-- The OpenID Connect settings. -->
<script lang="ts">
  import { Role } from '$proto/common_pb';
  import { OidcSchema, SessionService, type Oidc } from '$proto/session_pb';
  import { tick, untrack } from 'svelte';
  import { client } from '../../api/client';
  import type { Field } from '../../forms/fields';
  import { Form } from '../../forms/form.svelte';
  import FormCard from '../../forms/FormCard.svelte';
  import { teams } from '../../forms/sources';
  import { setAt } from '../../forms/values';
  import { roles, type Mapping } from './accounts';

  const { saved }: { saved?: Oidc } = $props();
  const sessions = client(SessionService);
  const choices = roles.map(({ value, label }) => ({ value, label }));
  const rolesOr = (label: string) => [{ value: Role.UNSPECIFIED, label }, ...choices];

  const NOUNS = { groupRoles: 'group', groupTeams: 'team mapping' };

  const fields: Field<Oidc>[] = [
    {
      kind: 'text',
      key: 'issuer',
      type: 'url',
      label: 'Issuer URL',
      required: true,
      placeholder: 'https://example.okta.com',
    },
    { kind: 'text', key: 'clientId', label: 'Client ID', required: true, half: true },
    {
      kind: 'secret',
      key: 'secret',
      label: 'Client secret',
      half: true,
      hint: 'Leave empty to keep the secret, or for a public client.',
    },
    {
      kind: 'text',
      key: 'suffix',
      label: 'Email domain',
      placeholder: '@example.com',
      half: true,
      hint: 'dana@example.com logs in as the user with that login email, or else as dana.',
    },
    { kind: 'text', key: 'displayName', label: 'Name on the login button', placeholder: 'Okta', half: true },
    {
      kind: 'section',
      label: 'Users and access levels',
      fields: [
        { kind: 'toggle', key: 'createUsers', label: 'Create users at their first login' },
        {
          kind: 'repeat',
          key: 'groupRoles',
          label: 'Access levels by group',
          noun: NOUNS.groupRoles,
          max: 100,
          blank: () => ({ role: Role.RESPONDER }),
          hint: 'Each login gives the user the highest access level of their groups, replacing the level set in Watchfire. Write groups as the provider sends them: Entra ID sends IDs, and Google sends none. Groups from SCIM count too.',
          fields: [
            { kind: 'text', key: 'group', label: 'Group name or ID', required: true, half: true },
            { kind: 'choice', key: 'role', label: 'Access level', choices, half: true },
          ],
        },
        {
          kind: 'choice',
          key: 'defaultRole',
          label: 'Default access level',
          choices: rolesOr('Not set'),
          hint: 'If not set, users in none of these groups cannot log in. Without any groups, new users are viewers.',
        },
        {
          kind: 'toggle',
          key: 'noEmailLogin',
          inverted: true,
          label: 'Also allow login by emailed link',
          hint: 'It works when the identity provider is down, but also for people who are locked out there, unless it reports them as disabled.',
        },
      ],
    },
    {
      kind: 'section',
      label: 'Teams',
      fields: [
        {
          kind: 'repeat',
          key: 'groupTeams',
          label: 'Teams by group',
          noun: NOUNS.groupTeams,
          max: 1000,
          hint: 'Each login adds the user to the teams of their groups, and removes them from the other mapped teams. SCIM does so at once. Members who were added by hand stay.',
          fields: [
            { kind: 'text', key: 'group', label: 'Group', required: true, half: true },
            { kind: 'reference', key: 'team', label: 'Team', to: teams, required: true, half: true },
          ],
        },
      ],
    },
    {
      kind: 'section',
      label: 'Advanced',
      folded: true,
      fields: [
        {
          kind: 'text',
          key: 'claim',
          label: 'User name claim',
          placeholder: 'email',
          half: true,
          hint: 'Choose a claim that users cannot edit.',
        },
        { kind: 'text', key: 'groupsClaim', label: 'Groups claim', placeholder: 'groups', half: true },
        {
          kind: 'list',
          key: 'scopes',
          label: 'Scopes',
          hint: 'Besides openid. The default is email and profile; some providers also need groups.',
        },
        {
          kind: 'choice',
          key: 'role',
          label: 'Highest access level of a session',
          choices: rolesOr('No limit'),
          half: true,
        },
        {
          kind: 'duration',
          key: 'sessionLife',
          label: 'Session lifetime',
          half: true,
          hint: 'The default is 14 days. A value here also limits API tokens.',
        },
        { kind: 'text', key: 'hostedDomain', label: 'Google Workspace domain', placeholder: 'example.com' },
        {
          kind: 'toggle',
          key: 'noChecks',
          inverted: true,
          label: 'Log out people who are disabled at the provider',
          hint: 'This needs refresh tokens. With Keycloak, asking for them ends its own single sign-on session.',
        },
        { kind: 'toggle', key: 'ignoreCase', label: 'Ignore case in the user name claim' },
        {
          kind: 'toggle',
          key: 'trustUnverifiedEmail',
          label: 'Accept unverified email addresses',
          hint: 'Safe only if users cannot change their address at the provider.',
        },
      ],
    },
  ];

  const form = new Form({
    schema: OidcSchema,
    draft: 'sso',
    saved: untrack(() => saved),
    fields,
    save: async (oidc, { secrets: { secret } }) => (await sessions.setOidc({ oidc, secret, edit: true })).oidc,
    reload: async () => (await sessions.getOidc({})).oidc,
  });

  let card: HTMLElement;

  // Adds an unsaved row for the group, and moves the focus to what the admin must choose there.
  export async function mapGroup(group: string, key: Mapping): Promise<void> {
    const rows: { group: string }[] = form.value[key];
    if (!rows.some((row) => row.group === group))
      setAt(form.value, key, [...rows, key === 'groupRoles' ? { group, role: Role.RESPONDER } : { group }]);
    await tick();
    const number = form.value[key].findIndex((row) => row.group === group) + 1;
    const row = card.querySelector(`[aria-label="${NOUNS[key]} ${number}"]`);
    row?.scrollIntoView({ block: 'center' });
    row?.querySelector<HTMLElement>('select, [role=combobox], :checked')?.focus();
  }
</script>

<div bind:this={card}><FormCard {form} verb="Save single sign-on" /></div>
