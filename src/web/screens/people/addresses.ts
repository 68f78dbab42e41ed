// SPDX-License-Identifier: Apache-2.0
// Reads people as an email client writes them. An address counts only as a whole: a part of one is another mailbox.

export interface Entry {
  entry: string; // as it was pasted
  fullName: string;
  email: string;
  problem?: string; // why it cannot be read
}

type Person = Pick<Entry, 'fullName' | 'email'>;

const ADDRESS = /^[\p{L}\d_][\p{L}\p{M}\d.!#$%&'*+/=?^_`{}~-]*@([\p{L}\p{M}\d-]+\.)+\p{L}[\p{L}\p{M}\d-]+$/u;
const NAMED = /^(?<name>[^<>]*)<(?<address>[^<>]+)>\.?$/;
// Other ways to write a name beside an address. People write remarks in the same ways: "manager: boss@example.org".
const NAMED_OR_REMARKED = [
  /^(?<name>[^@]*)[([](?<address>[^()[\]]+@[^()[\]]+)[)\]]$/,
  /^(?<name>[^@]+?)(:| [-–]) (?<address>\S+)$/,
  /^(?<address>\S+) \((?<name>[^@]+)\)$/,
];
const LIST_MARK = /^(\d+[.)]|[*•-])\s+/;

// Returns '' unless the whole text is one address. Outlook puts addresses in single quotes.
export function addressOf(text: string): string {
  const address = text.trim().replace(/^(['"‘“]?)(mailto:)?(.*?)['"’”]?$/i, '$3');
  return ADDRESS.test(address) ? address : '';
}

// The server accepts "dana@example", because a host in a private network can receive email. It is usually a typo.
export const incompleteDomain = (address: string): string =>
  /@[^@]+\.[^@.]+$/.test(address) || !address ? '' : 'Enter the whole address, such as dana@example.org.';

// A name that only repeats the address is none.
export const tidyName = (name: string): string =>
  addressOf(name)
    ? ''
    : name
        .replace(LIST_MARK, '')
        .replace(/["“”\s]+/g, ' ')
        .replace(/^[\s'‘’]+|[\s'‘’,;]+$/g, '');

export const wordsOf = (text: string): string[] =>
  text
    .normalize('NFD')
    .replace(/\p{M}/gu, '')
    .toLowerCase()
    .match(/\p{L}+/gu) ?? [];

// True for a first and a last name of which one is in the address.
const ownsAddress = ({ fullName, email }: Person): boolean =>
  /^\P{Ll}.* \P{Ll}\S*$/u.test(fullName) &&
  wordsOf(fullName).some((word) => word.length > 1 && wordsOf(email.split('@')[0]).join('').includes(word));

// Reads "noor@example.org" or "Noor Aziz <noor@example.org>". Undefined for anything else.
export function personOf(text: string): Person | undefined {
  const whole = text.trim().replace(LIST_MARK, '');
  if (addressOf(whole)) return { fullName: '', email: addressOf(whole) };
  return [NAMED, ...NAMED_OR_REMARKED]
    .flatMap((form) => {
      const { name = '', address = '' } = form.exec(whole)?.groups ?? {};
      const person = { fullName: tidyName(name), email: addressOf(address) };
      return person.email && !person.fullName.includes('@') && (form === NAMED || ownsAddress(person)) ? [person] : [];
    })
    .at(0);
}

export const notAnAddress = (text: string): string => `“${text}” is not an email address.`;

function entriesOf(entry: string): Entry[] {
  const person = personOf(entry),
    words = entry.split(/\s+/);
  if (person) return [{ entry, ...person }];
  if (words.every(addressOf)) return words.map((word) => ({ entry: word, fullName: '', email: addressOf(word) }));
  if (!/[@<>]/.test(entry)) return [{ entry, fullName: tidyName(entry), email: '' }];
  const problem = `${notAnAddress(entry)} Correct it, or write it like Noor Aziz <noor@example.org>.`;
  return [{ entry, fullName: '', email: '', problem }];
}

// One entry of a list. A comma belongs to it in quotes, in "Aziz, Noor <…>", and in the typo "kai@example,org".
const ENTRY = / *(?:[^\s@",;]+, ?(?=[^\s@",;]+ *<))?(?:"[^"\n]*"|<[^<>\n]*>|@[^\s.,;@]+,(?=\p{L})|[^,;\t\n])+/gu;

// Reads people who are separated by commas, semicolons or lines.
export const readList = (text: string): Entry[] =>
  (text.match(ENTRY) ?? [])
    .map((entry) => entry.trim())
    .filter((entry) => /[\p{L}\d]/u.test(entry))
    .flatMap(entriesOf);
