// SPDX-License-Identifier: Apache-2.0
import { AlertSeverity } from '$proto/alert_pb';
import { MailboxSchema, MailboxService, type Mailbox } from '$proto/mailbox_pb';
import { client } from '../api/client';
import { labelsField, nameFields } from '../forms/common';
import { ANY_SECRET } from '../forms/dryRun';
import { FieldError, type Change } from '../forms/form.svelte';
import { crud, linkTo } from '../forms/resource';
import { screen } from '../forms/screen';
import { services } from '../forms/sources';
import MailboxAside from '../screens/mailboxes/MailboxAside.svelte';
import { lastEmail, mailboxStatus } from '../screens/mailboxes/status';
import { me } from '../shell/who.svelte';
import { integrations } from './families';

const usesOAuth = (mailbox: Mailbox): boolean => !!mailbox.oauthTokenUrl;
const groups = (mailbox: Mailbox): boolean => !mailbox.alertPerEmail;

async function storeSecret(
  mailbox: Mailbox,
  { secrets: { password, clientSecret, refreshToken } }: Change,
): Promise<void> {
  if (usesOAuth(mailbox) && refreshToken && !clientSecret)
    throw new FieldError('clientSecret', 'Enter the client secret together with the refresh token.');
  const secret = usesOAuth(mailbox) ? [clientSecret, refreshToken].filter(Boolean).join(' ') : password;
  if (secret) await client(MailboxService).setMailboxSecret({ name: mailbox.name, secret });
}

export default screen<Mailbox>({
  schema: MailboxSchema,
  title: 'Mailboxes',
  about: 'Watchfire checks an IMAP mailbox, and turns each new email into an alert.',
  api: crud(MailboxService, 'createMailbox', 'updateMailbox', 'deleteMailbox', 'getMailbox', 'listMailboxes'),
  mayCreate: () => me.admin,
  refresh: { everyMs: 5000 },
  afterSave: storeSecret,
  secretCalls: (mailbox, { secrets }) =>
    (usesOAuth(mailbox) ? secrets.clientSecret : secrets.password)
      ? [[MailboxService.method.setMailboxSecret, { name: mailbox.name, secret: ANY_SECRET }]]
      : [],
  stayOpen: true,
  deleting: 'Its emails stay on the mail server.',
  aside: MailboxAside,
  family: integrations,
  summary: (mailbox) => ({ status: mailboxStatus(mailbox), service: mailbox.service, details: mailbox.account }),
  columns: [
    { label: 'Status', cell: mailboxStatus },
    { label: 'Service', cell: (mailbox) => linkTo('/services', mailbox.service) },
    { label: 'Account', cell: (mailbox) => mailbox.account, wide: true },
    { label: 'Last email', cell: lastEmail, wide: true },
  ],
  fields: [
    ...nameFields('UPS alarms'),
    { kind: 'reference', key: 'service', label: 'Service', to: services, required: true, hint: 'Receives the alerts.' },
    {
      kind: 'section',
      label: 'Login',
      hint: 'Secrets are encrypted and never shown again. Changing a URL deletes them, so enter them again.',
      fields: [
        {
          kind: 'text',
          key: 'url',
          label: 'Server URL',
          required: true,
          placeholder: 'imaps://mail.example.com',
          hint: 'Write imap:// for STARTTLS on port 143.',
        },
        {
          kind: 'text',
          key: 'account',
          label: 'Account',
          required: true,
          placeholder: 'alerts@example.com',
          half: true,
        },
        { kind: 'text', key: 'folder', label: 'Folder', placeholder: 'INBOX', half: true },
        {
          kind: 'text',
          type: 'url',
          key: 'oauthTokenUrl',
          label: 'OAuth2 token URL',
          hint: 'Leave empty to log in with a password.',
        },
        { kind: 'secret', key: 'password', label: 'Password', exact: true, when: (mailbox) => !usesOAuth(mailbox) },
        { kind: 'text', key: 'oauthClientId', label: 'Client ID', required: true, half: true, when: usesOAuth },
        { kind: 'secret', key: 'clientSecret', label: 'Client secret', half: true, when: usesOAuth },
        {
          kind: 'secret',
          key: 'refreshToken',
          label: 'Refresh token',
          hint: 'Gmail needs one.',
          half: true,
          when: usesOAuth,
        },
        { kind: 'text', key: 'oauthScope', label: 'Scope', hint: 'Usually empty.', half: true, when: usesOAuth },
      ],
    },
    {
      kind: 'section',
      label: 'Alerts',
      fields: [
        {
          kind: 'list',
          key: 'senders',
          label: 'Allowed senders',
          placeholder: '@example.com',
          hint: 'Addresses or domains. If empty, every email pages.',
        },
        {
          kind: 'choice',
          key: 'severity',
          label: 'Severity',
          choices: [
            { value: AlertSeverity.UNSPECIFIED, label: 'Default (Error)' },
            { value: AlertSeverity.CRITICAL, label: 'Critical' },
            { value: AlertSeverity.ERROR, label: 'Error' },
            { value: AlertSeverity.WARNING, label: 'Warning' },
            { value: AlertSeverity.INFO, label: 'Info' },
          ],
        },
        {
          kind: 'toggle',
          key: 'alertPerEmail',
          label: 'Open an alert for every email',
          hint: 'Otherwise, emails with the same sender and subject share an open alert.',
        },
        {
          kind: 'text',
          key: 'dedupFrom',
          label: 'Alert key in the subject',
          placeholder: ': (.*)',
          hint: 'A regular expression. The example finds “pump 2” in “DOWN: pump 2”.',
          code: true,
          exact: true,
          half: true,
          when: groups,
        },
        {
          kind: 'text',
          key: 'resolveIf',
          label: 'Resolve if the subject matches',
          placeholder: '^OK',
          hint: 'With the example, “OK: pump 2” resolves that alert.',
          code: true,
          exact: true,
          half: true,
          when: groups,
        },
        { ...labelsField, hint: 'Added to its alerts, for routes and silences.' },
      ],
    },
    {
      kind: 'section',
      label: 'Polling',
      fields: [
        { kind: 'duration', key: 'every', label: 'Interval', placeholder: '30 seconds', half: true },
        { kind: 'duration', key: 'grace', label: 'Alert if unreadable for', placeholder: '5 minutes', half: true },
        {
          kind: 'toggle',
          key: 'disabled',
          inverted: true,
          label: 'Enabled',
          hint: 'Emails that arrive while it is disabled never become alerts.',
        },
      ],
    },
  ],
});
