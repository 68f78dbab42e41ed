// SPDX-License-Identifier: Apache-2.0
// Reads a list of people as it is pasted from an email client or a spreadsheet.
import { slug } from '../../forms/ids';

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

// The user name is the address's local part, as with single sign-on. A name that is taken gets a number.
export function parseInvitees(text: string, existing: string[]): Invitee[] {
  const taken = new Set(existing);
  return [...new Set(entriesOf(text))].map((entry) => {
    const email = entry.match(ADDRESS)?.[0] ?? '';
    const fullName = entry
      .replace(email, '')
      .replace(/[<>()"\s]+/g, ' ')
      .trim();
    const base = slug(email.split('@')[0] || fullName) || 'user';
    let name = base;
    for (let n = 2; taken.has(name); n++) name = `${base}${n}`;
    taken.add(name);
    return { entry, name, email, displayName: fullName === name ? '' : fullName };
  });
}
