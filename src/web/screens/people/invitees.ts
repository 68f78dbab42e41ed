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

interface Entry {
  entry: string;
  fullName: string;
  email: string;
}

const ADDRESS = /[^\s<>()[\]",;:|]+@[^\s<>()[\]",;:|]*[\p{L}\d]/gu;
const HEADINGS = {
  email: /^((work|business|primary|user|login) )?(e ?)?mail( ?(address|adresse|id))?$|^courriel$|^correo/,
  full: /^((full|display|employee|user) ?)?name$|^(nom|nombre|person|employee)$/,
  first: /^(first|given) ?name$|^(first|forename|vorname|prénom)$/,
  last: /^(last|family) ?name$|^(last|surname|nachname)$/,
};
type Columns = Record<keyof typeof HEADINGS, number> & { separator: RegExp };

// Outlook puts addresses in single quotes.
const addressesIn = (text: string) => (text.match(ADDRESS) ?? []).map((address) => address.replace(/^['‘“]+/, ''));
const tidy = (name: string) =>
  name
    .replace(/mailto:|[<>()[\]"“”\s]+/gi, ' ')
    .replace(/^[\s'‘’:*•-]+|[\s'‘’:.-]+$/g, '')
    .replace(/ +/g, ' ');
const withoutAddresses = (text: string) => tidy(text.replace(ADDRESS, ' '));

// Splits at the separators that are outside quotes, and keeps empty cells.
function cellsOf(line: string, separator: RegExp) {
  const cells = [''];
  for (const [piece] of line.matchAll(/"[^"]*"|./gu))
    if (piece.length === 1 && separator.test(piece)) cells.push('');
    else cells[cells.length - 1] += piece;
  return cells.map((cell) => cell.trim());
}

// Tabs and semicolons outrank commas, which may be part of a name.
const separatorOf = (line: string) => [/[\t|]/, /;/].find((one) => cellsOf(line, one).length > 1) ?? /,/;

// Returns the columns of a spreadsheet's header, or undefined for any other line.
function headerOf(line: string): Columns | undefined {
  const separator = separatorOf(line);
  const cells = cellsOf(line, separator).map((cell) => tidy(cell.replace(/[_-]/g, ' ')).toLowerCase());
  const [email, full, first, last] = Object.values(HEADINGS).map((heading) => cells.findIndex((c) => heading.test(c)));
  return email < 0 || line.includes('@') ? undefined : { email, full, first, last, separator };
}

const person = (fullName: string, email = ''): Entry => ({
  entry: email && fullName ? `"${fullName}" <${email}>` : email || fullName,
  fullName,
  email,
});

function rowUnder(columns: Columns, line: string) {
  const cells = cellsOf(line, columns.separator);
  const [email] = addressesIn(cells[columns.email] ?? '');
  if (!email && addressesIn(line).length) return rowOf(line); // it does not follow the header
  const [full, first, last] = [columns.full, columns.first, columns.last].map((i) => withoutAddresses(cells[i] ?? ''));
  return person(first ? `${first} ${last || (full.includes(first) ? '' : full)}`.trim() : full || last, email);
}

// Without a header, the name stands before the address, or else after it. It may fill two cells.
function rowOf(line: string) {
  const email = addressesIn(line).at(0);
  if (/^[^;\t|]*<[^<>]+@[^<>]+>\W*$/.test(line)) return person(withoutAddresses(line).replace(/[,; ]+$/, ''), email);
  const cells = cellsOf(line, separatorOf(line));
  const at = email ? cells.findIndex((cell) => cell.includes(email)) : cells.length;
  const namesIn = (part: string[]) => part.map(withoutAddresses).filter((cell) => /\p{L}/u.test(cell));
  const before = namesIn(cells.slice(0, at + 1));
  const [first = '', second = ''] = before.length ? before : namesIn(cells.slice(at + 1));
  return person(first.includes(' ') ? first : `${first} ${second}`.trim(), email);
}

// Several people on one line. Bare addresses need only spaces between them.
function listOf(line: string) {
  const separator = separatorOf(line);
  const cells = cellsOf(line, separator).flatMap((cell) =>
    addressesIn(cell).length === 1 ? [cell] : cellsOf(cell, /[,;]/),
  );
  const entries: Entry[] = [];
  for (let i = 0; i < cells.length; i++) {
    const isSurname = /^[^\s@]+$/.test(cells[i]) && /^[^\s@"]+ *<.+@/.test(cells[i + 1] ?? '');
    const cell = isSurname ? `${cells[i]}, ${cells[++i]}` : cells[i];
    const addresses = addressesIn(cell);
    if (addresses.length > 1) entries.push(...addresses.map((address) => person('', address)));
    else entries.push({ ...person(withoutAddresses(cell), addresses[0]), entry: cell });
  }
  return entries;
}

// A line with one address is one person. So is each row below a header, and a title above the header is nobody.
function entriesOf(text: string) {
  const lines = text
    .normalize()
    .replace(/[\u200b\ufeff]/g, '')
    .replace(/(?<=^|[,;\t])"[^"@]*"(?=[,;\t]|$)/gm, (cell) => cell.replace(/[\r\n]+/g, ' '))
    .split(/[\r\n]+/)
    .filter((line) => /[\p{L}\d]/u.test(line) && !/^"?sep=|^#/i.test(line));
  const firstHeader = lines.findIndex(headerOf);
  const isTable = lines.some(
    (line) =>
      addressesIn(line).length === 1 && !line.includes('<') && cellsOf(line, /[,;\t|]/).filter(Boolean).length > 1,
  );
  let columns: Columns | undefined;
  const entries = lines.flatMap((line, i) => {
    const header = headerOf(line),
      addresses = new Set(addressesIn(line)).size;
    columns = header ?? columns;
    if (header || (i < firstHeader && !addresses)) return [];
    if (columns) return [rowUnder(columns, line)];
    return addresses === 1 || (isTable && !addresses) ? [rowOf(line)] : listOf(line);
  });
  const seen = new Set(['']);
  return entries.filter(({ email, fullName }) => {
    const key = (email || fullName).toLowerCase();
    return !seen.has(key) && seen.add(key);
  });
}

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
  return entriesOf(text).map(({ entry, fullName, email }) => {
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
