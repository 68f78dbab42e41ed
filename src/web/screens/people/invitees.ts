// SPDX-License-Identifier: Apache-2.0
// Reads a list of people as it is pasted from an email client or a spreadsheet.
import type { User } from '$proto/user_pb';
import { ID_MAX, idFor } from '../../forms/ids';

export interface Invitee {
  entry: string; // as typed
  name: string;
  displayName: string;
  email: string;
}

const ADDRESS = /[^\s<>()"]+@[^\s<>()"]+/g;

// Entries are separated by commas, semicolons or line breaks outside quotes. Bare addresses need only spaces.
const entriesOf = (text: string) =>
  (text.match(/(?:"[^"\n]*"|[^,;\n])+/g) ?? [])
    .flatMap((entry) => {
      const addresses = entry.match(ADDRESS) ?? [];
      return addresses.length > 1 ? addresses : [entry.trim()];
    })
    .filter(Boolean);

// "noor.aziz" becomes "Noor Aziz".
const nameFrom = (mailbox: string) =>
  mailbox
    .replace(/\+.*/, '')
    .replace(/[._]+/g, ' ')
    .trim()
    .replace(/(?<!\p{L})\p{Ll}/gu, (letter) => letter.toUpperCase());

// The user name is the address's local part, as with single sign-on. A name that is taken gets a number.
export function parseInvitees(text: string, existing: Pick<User, 'name' | 'displayName'>[]): Invitee[] {
  // The server keeps both kinds of name apart from those of all other users.
  const taken = new Set(existing.flatMap(({ name, displayName }) => [name, displayName.toLowerCase()]));
  return [...new Set(entriesOf(text))].map((entry) => {
    const email = entry.match(ADDRESS)?.[0] ?? '';
    const fullName = entry
      .replace(email, '')
      .replace(/[<>()"\s]+/g, ' ')
      .trim();
    const [mailbox] = email.split('@'),
      base = idFor(mailbox || fullName) || 'user';
    let name = base;
    for (let n = 2; taken.has(name); n++) name = `${base.slice(0, ID_MAX - `${n}`.length)}${n}`;
    const guess = nameFrom(mailbox),
      displayName = fullName || (taken.has(guess.toLowerCase()) ? '' : guess);
    taken.add(name).add(displayName.toLowerCase());
    return { entry, name, email, displayName: displayName === name ? '' : displayName };
  });
}
