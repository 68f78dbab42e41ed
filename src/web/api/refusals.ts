// SPDX-License-Identifier: Apache-2.0
// Words a refusal for the console, from its reason code and details. The server's own message is written for the CLI:
// it is shown if no entry applies, with display names for the resources that the details list, and with local times.
import type { ConnectError } from '@connectrpc/connect';
import { ErrorDetailSchema, type Violation } from '$proto/common_pb';
import { NameService } from '$proto/name_pb';
import { client } from './client';
import { local } from './time';

type Names = Record<string, string>; // by kind

// The first key that exists wins: "REASON Method", "REASON field", "REASON". An empty result keeps the server's message.
const WORDING: Record<string, string | ((names: Names, violation?: Violation) => string | undefined)> = {
  ADDRESS_TAKEN: ({ user }) => user && `${user} already has this contact method. Delete it first`,
  'BAD_URL oauth_token_url': 'Enter an HTTPS address without a user or password',
  CHECKLIST_OPEN: 'The service is not ready for this stage. Complete its checklist first',
  HAS_INCIDENT: 'This alert already belongs to an incident',
  LAST_ADMIN: 'Watchfire needs at least one admin. Make someone else an admin first',
  'NAME_EXISTS name': (names) =>
    Object.values(names).map((name) => `${name} already has this ID. Choose another ID`)[0],
  NO_PROMPT: 'That question is not open, or is already answered',
  'NO_PROVIDER CreateContact': 'No provider sends on this channel. Ask an admin to add a provider',
  NO_ROLE: 'You have no access to this cluster. Ask an admin for access',
  'NOT_VERIFIED TestContact': 'Verify and enable a contact method first',
  OVERLAPS: ({ user }) =>
    `An override or a cover request${user ? ` for ${user}` : ''} already covers this period. Cancel it first`,
  PARTS_MISSING: 'Fill in this part before you publish',
  RECIPIENT_ROLE: ({ user }) => user && `${user} lacks the access level that this needs. An admin can change it`,
  REQUEST_ID_REUSED: 'Your earlier attempt was saved, so this was not sent. Send it again only if you want both',
  'REQUEST_ID_REUSED DeclareIncident':
    'Your earlier attempt has already declared an incident. Declare again only if you need a second incident',
  SECRET_GONE: 'It was created, but its secret cannot be shown again. Delete it, and create another',
  'STILL_USED DeleteService': 'This service has open alerts, or other resources use it. Resolve or change those first',
  UNKNOWN_CONTACT: 'This contact method does not exist',
  UNKNOWN_KEY: 'This integration does not exist',
  'WRONG_CODE code': (_, violation) =>
    violation?.limit
      ? `${violation.limit} codes were wrong. Delete the contact method, and add it again`
      : 'This is not the code that was sent',
};

// Replaces the ID where it follows its kind, or else its first occurrence as a word.
function withName(message: string, resource: string, name: string) {
  const [kind, id] = resource.split('/');
  const words = message.split(/([^\w.@-]+)/);
  const afterKind = words.findIndex((word, i) => word === id && words[i - 2] === kind);
  const at = afterKind >= 0 ? afterKind : words.indexOf(id);
  if (at >= 0 && name) words[at] = name;
  return words.join('');
}

// The server's advice to run a command: "(watchfire contact list)", ": see watchfire alert list", "with watchfire user set".
const COMMANDS = /\s*\((see )?watchfire [a-z][^)]*\)|([:;,.] (and )?[Ss]ee| with|:) watchfire (?!is |has )[a-z].*$/g;

// Rewrites the error's message and those of its violations.
export async function reword(error: ConnectError, method: string) {
  const [detail] = error.findDetails(ErrorDetailSchema);
  if (!detail) return;
  const { resources, violations } = detail;
  const answer = resources.length
    ? await client(NameService)
        .getDisplayNames({ resources })
        .catch(() => undefined)
    : undefined;
  const found = answer?.displayNames ?? [];
  const names = Object.fromEntries(resources.map((key, i) => [key.split('/')[0], found[i] || key.split('/')[1]]));

  function word(reason: string, message: string, violation?: Violation) {
    const field = violation?.field.split('.').pop();
    const entry = WORDING[`${reason} ${method}`] ?? WORDING[`${reason} ${field}`] ?? WORDING[reason];
    return (
      (typeof entry === 'function' ? entry(names, violation) : entry) ||
      resources
        .reduce((text, resource, i) => withName(text, resource, found[i]), message.replace(COMMANDS, ''))
        .replace(/\b(\d{4}-\d\d-\d\d)[T ]([\d:.]+)(?:Z| UTC)/g, (text, day, time) => {
          const ms = Date.parse(`${day}T${time}Z`);
          return ms ? local(ms) : text;
        })
    );
  }

  for (const violation of violations) violation.message = word(violation.reason, violation.message, violation);
  const message = violations.map((violation) => violation.message).join('; ') || word(detail.reason, error.rawMessage);
  Object.assign(error, { rawMessage: message, details: [{ desc: ErrorDetailSchema, value: detail }] });
}
