// SPDX-License-Identifier: Apache-2.0
// Accounts, their roles, and whether a page would reach them.
import { AccountService, type Account } from '$proto/account_pb';
import { ActorKind, RiskKind, Role } from '$proto/common_pb';
import { Channel, Urgency, type Contact } from '$proto/contact_pb';
import type { Event } from '$proto/log_pb';
import { DepartureState, UserService, type User } from '$proto/user_pb';
import { all, client } from '../../api/client';
import { query } from '../../api/live';
import { changes, changesRoles, word } from '../../api/words';
import { myName } from '../../shell/who.svelte';

export const accounts = client(AccountService);
export const changesAccess = ({ what }: Event) => what.case === 'access';
// Of the messages to a user, invitations and login links go to no contact method.
const isLoginEmail = ({ what }: Event) =>
  what.case === 'pager' && what.value.attempt > 0 && !what.value.contactId && what.value.users.length > 0;
export const changesAccounts = (event: Event) =>
  changesAccess(event) || isLoginEmail(event) || changes('contact', 'provider', 'user')(event);

export const everybody = query(
  () =>
    all(
      (pageToken) => accounts.listAccounts({ pageToken, pageSize: 1000 }),
      (page) => page.accounts,
    ),
  changesAccounts,
  0,
  ({ length }) => length,
);

export const formerUsers = query(
  () =>
    all(
      (pageToken) => client(UserService).listUsers({ removed: true, pageToken, pageSize: 1000 }),
      (page) => page.users,
    ),
  changesRoles,
  0,
  ({ length }) => length,
);

// The account of a user, by default the caller. Its data is null if there is no such user.
export const accountOf = (user?: string) =>
  query(
    async () => (await accounts.listAccounts({ user: user ?? (await myName()) })).accounts.at(0) ?? null,
    changesAccounts,
  );

// Gives a user without a time zone the browser's, for the times in messages. A server may not know its name.
export async function adoptTimeZone({ name, timeZone }: User) {
  if (!timeZone)
    await client(UserService)
      .updateUser({ user: { name, timeZone: Intl.DateTimeFormat().resolvedOptions().timeZone } })
      .catch(() => undefined);
}

export const roleName = (role: Role) => word(Role[role]);
export const roles = [
  { value: Role.VIEWER, label: 'Viewer', hint: 'Reads alerts, incidents and reports.' },
  { value: Role.RESPONDER, label: 'Responder', hint: 'Goes on call, handles alerts and works on incidents.' },
  { value: Role.COMMANDER, label: 'Commander', hint: 'Can be incident commander even where that is restricted.' },
  { value: Role.ADMIN, label: 'Admin', hint: 'Also manages people, providers and servers.' },
];

// The settings of single sign-on that give a group an access level or a team.
export type Mapping = 'groupRoles' | 'groupTeams';

export const isPerson = ({ user }: Account) => user!.kind === ActorKind.USER;
export const isPaged = (account: Account) =>
  isPerson(account) && account.user!.role >= Role.RESPONDER && account.user!.role <= Role.ADMIN;

// Problems come first.
export const statuses = {
  held: { label: 'Deactivated, keeps duties', tone: 'fire', icon: 'warning' },
  deactivated: { label: 'Deactivated', tone: 'warn', icon: 'mute' },
  unreachable: { label: 'Cannot be paged', tone: 'fire', icon: 'mute' },
  undelivered: { label: 'Invitation not delivered', tone: 'fire', icon: 'warning' },
  email: { label: 'Email only', tone: 'warn', icon: 'warning' },
  single: { label: 'One provider', tone: 'warn', icon: 'warning' },
  invited: { label: 'Invited', tone: 'dim', icon: 'clock' },
  reachable: { label: 'Reachable', tone: 'ok', icon: 'check' },
  unpaged: { label: 'Not paged', tone: 'dim', icon: 'circle' },
} as const;

export const getsUrgentAlerts = ({ verified, disabled, rules }: Contact) =>
  verified && !disabled && rules.some(({ urgency }) => urgency === Urgency.HIGH);

export function statusOf(account: Account): keyof typeof statuses {
  const { deactivation } = account.user!;
  if (deactivation) return deactivation.state === DepartureState.HELD && isPaged(account) ? 'held' : 'deactivated';
  const active = account.contacts.filter((contact) => contact.verified && !contact.disabled);
  if (account.invitationExpiresAt && !active.length) return account.invitationError ? 'undelivered' : 'invited';
  if (!isPaged(account)) return 'unpaged';
  if (account.risk === RiskKind.UNREACHABLE) return 'unreachable';
  if (active.every(({ channel }) => channel === Channel.EMAIL)) return 'email';
  return account.risk ? 'single' : 'reachable';
}
