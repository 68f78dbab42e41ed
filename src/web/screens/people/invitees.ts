// SPDX-License-Identifier: Apache-2.0
// Gives pasted people their user names, and says who cannot be invited.
import type { User } from '$proto/user_pb';
import { ID_MAX, idFor } from '../../forms/ids';
import type { Entry } from './addresses';

export interface Invitee {
  entry: string; // as typed
  name: string;
  displayName: string;
  email: string;
  former?: Named; // a former user who may be this person
  returning?: boolean; // it is, so the person gets that user's name and history
  confirmed?: boolean; // the admin has said so. Otherwise the server compares the address too
  problem?: string; // why it is not sent
}

type Named = Pick<User, 'name' | 'displayName'>;

export interface Known {
  users: Named[];
  former: Named[];
  byEmail: Map<string, Named>; // by login email address, in lower case
  samePerson: Record<string, boolean>; // the admin's answers, by a former user's name
}

// "noor.aziz" becomes "Noor Aziz".
const nameFrom = (mailbox: string) =>
  mailbox
    .replace(/\+.*/, '')
    .replace(/[._]+/g, ' ')
    .trim()
    .replace(/(?<!\p{L})\p{Ll}/gu, (letter) => letter.toUpperCase());

// Returns the former user who had this user name, or the same with a number and this display name.
const formerUser = (former: Named[], base: string, displayName: string) =>
  former.find((one) => one.name.startsWith(base) && !!displayName && one.displayName === displayName) ??
  former.find((one) => one.name === base);

// If two people have one address, either row may be the wrong one. The link would log one in as the other.
function repetition(entry: Entry, same: Entry[]): string | undefined {
  const { fullName, email } = entry;
  const other = same.find((one) => one.fullName && fullName && one.fullName.toLowerCase() !== fullName.toLowerCase());
  if (other) return `${other.fullName} has the same address. Correct one of them.`;
  return same.length > 1 && same[0] !== entry ? `${email} is listed twice. Remove this entry.` : undefined;
}

// The user name is the address's local part, as with single sign-on. A name that is or was taken gets a number.
export function inviteesOf(entries: Entry[], { users, former, byEmail, samePerson }: Known): Invitee[] {
  // The server keeps both kinds of name apart from those of all other users.
  const taken = new Set(users.flatMap(({ name, displayName }) => [name, displayName.toLowerCase()]));
  const retired = new Set(former.map(({ name }) => name));
  const byAddress = new Map<string, Entry[]>();
  for (const one of entries.filter(({ email }) => email))
    byAddress.set(one.email.toLowerCase(), [...(byAddress.get(one.email.toLowerCase()) ?? []), one]);
  return entries.map((one) => {
    const { entry, fullName, email } = one,
      unread = one.problem ?? repetition(one, byAddress.get(email.toLowerCase()) ?? []);
    if (unread) return { entry, name: '', displayName: fullName || (email ? '' : entry), email, problem: unread };
    const [mailbox] = email.split('@'),
      base = idFor(mailbox || fullName) || 'user';
    const guess = nameFrom(mailbox),
      displayName = fullName || (taken.has(guess.toLowerCase()) ? '' : guess);
    const found = formerUser(former, base, displayName),
      namesake = found && !taken.has(found.name) ? found : undefined;
    const returning = !!namesake && (samePerson[namesake.name] ?? (!!fullName && namesake.displayName === fullName));
    let name = returning ? namesake.name : base;
    for (let n = 2; !returning && (taken.has(name) || retired.has(name)); n++)
      name = `${base.slice(0, ID_MAX - `${n}`.length)}${n}`;
    const owner = byEmail.get(email.toLowerCase());
    const problem = owner
      ? `${owner.displayName || owner.name} already has an account with this address. Remove this entry.`
      : displayName && taken.has(displayName.toLowerCase())
        ? `Somebody else is called ${displayName}. Add an initial or the team to this name.`
        : undefined;
    if (!problem) taken.add(name).add(displayName.toLowerCase());
    return {
      entry,
      name,
      email,
      displayName: displayName === name ? '' : displayName,
      former: namesake,
      returning,
      confirmed: returning && samePerson[name],
      problem,
    };
  });
}
