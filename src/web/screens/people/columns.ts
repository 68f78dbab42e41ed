// SPDX-License-Identifier: Apache-2.0
// Proposes what each column of a pasted table holds, by its heading and its cells. The admin can choose otherwise.
import { personOf, wordsOf } from './addresses';

export type Use = '' | 'email' | 'full' | 'first' | 'last';

const EMAIL = /^((work|business|company|primary|user|login) )?(e ?)?mail( ?(address|adresse|id))?$|^courriel$|^correo/;
const MENTIONS_EMAIL = /\b(e ?)?mails?(address|adresse)?\b/;
// The first that matches a heading wins.
const FULL_NAME = [/^(full|display|employee) ?name$/, /^(name|nom|nombre|person)$/];
const FIRST_NAME = /^(first|given) ?name$|^(first|forename|vorname|prénom)$/;
const LAST_NAME = /^(last|family) ?name$|^(last|surname|nachname)$/;
const SOMEBODY_ELSE = /manager|supervisor|boss|reports? to|assistant|approver|\blead\b|buddy|emergency|vorgesetzt/;
const SECOND_ADDRESS = /personal|privat|home|recovery|secondary|alternat/;
const NO_NAME =
  /team|department|title|role|position|office|location|city|group|unit|company|status|zone|user ?name|login/;
// What people write into the cell of a value that they do not have.
export const NO_VALUE = /^(n\/?a|tb[acd]|none|no e-?mail.*|unknown|pending|missing|[^\p{L}\d@]*)$/iu;

// "Email Address [Required]" becomes "email address".
const plain = (heading: string): string =>
  heading
    .toLowerCase()
    .replace(/[[(](required|optional|read only)[\])]/g, '')
    .replace(/[^\p{L}\d]+/gu, ' ')
    .trim();
const indexes = (rows: string[][]): number[] => [...Array(rows.reduce((n, row) => Math.max(n, row.length), 0)).keys()];
const filled = (rows: string[][], column: number): string[] =>
  rows.map((row) => row[column] ?? '').filter((cell) => !NO_VALUE.test(cell));
const addressIn = (cell = ''): string => personOf(cell)?.email ?? '';

// Counts the letters of the mailbox that the name explains: 5 for "Noor Aziz" and "naziz@example.org".
function likeness(name: string, address: string): number {
  const mailbox = wordsOf(address.split('@')[0]).join('');
  let rest = mailbox,
    initials = '';
  for (const word of name.includes('@') ? [] : wordsOf(name))
    if (word.length > 1 && rest.includes(word)) rest = rest.replace(word, '');
    else initials += word[0];
  return mailbox.length - (rest === initials ? 0 : rest.length);
}

// Returns the columns in which at least half of the filled cells are meant to be addresses.
const addressColumns = (rows: string[][]): number[] =>
  indexes(rows).filter((column) => {
    const cells = filled(rows, column);
    return cells.length && 2 * cells.filter((cell) => cell.includes('@')).length >= cells.length;
  });

export const hasKnownHeading = (cells: string[]): boolean =>
  cells.some((cell) => [EMAIL, ...FULL_NAME, FIRST_NAME, LAST_NAME].some((known) => known.test(plain(cell))));

// True if the cells are headings, because a word stands above addresses. Alone on its line, it must mention email.
export const standsAboveAddresses = (cells: string[], rows: string[][]): boolean =>
  addressColumns(rows).some((column) => {
    const cell = cells[column] ?? '';
    return !NO_VALUE.test(cell) && !/\.\p{L}/u.test(cell) && (cells.length > 1 || MENTIONS_EMAIL.test(plain(cell)));
  });

// People's own addresses differ from row to row and resemble their names. A manager's address repeats.
function ownership(rows: string[][], column: number): number {
  const addresses = rows.map((row) => addressIn(row[column]));
  const all = addresses.filter(Boolean);
  const similar = addresses.filter((address, i) => address && rows[i].some((cell) => likeness(cell, address) > 0));
  return all.length ? (new Set(all).size + similar.length) / all.length : 0;
}

function emailColumn(headings: string[], rows: string[][]): number {
  const known = headings.findIndex((heading) => EMAIL.test(heading));
  if (known >= 0) return known;
  const mentioning = [...headings.keys()].filter((column) => MENTIONS_EMAIL.test(headings[column]));
  const rank = (column: number): number =>
    (SECOND_ADDRESS.test(headings[column] ?? '') ? 0 : 8) +
    (mentioning.includes(column) ? 4 : 0) +
    ownership(rows, column);
  const candidates = [...addressColumns(rows), ...mentioning].filter((c) => !SOMEBODY_ELSE.test(headings[c] ?? ''));
  return candidates.sort((a, b) => rank(b) - rank(a) || a - b).at(0) ?? -1;
}

// Returns the column, or the two neighbours, that explain the addresses best. Among equals, names of several words
// win, then a single column, and then what is next to the addresses.
function nameColumns(headings: string[], rows: string[][], email: number): number[] {
  const singles = indexes(rows).filter((column) => {
    const cells = filled(rows, column);
    return (
      ![SOMEBODY_ELSE, NO_NAME].some((pattern) => pattern.test(headings[column] ?? '')) &&
      2 * cells.filter((cell) => /\p{L}/u.test(cell) && !cell.includes('@')).length > cells.length
    );
  });
  const pairs = singles.filter((column) => singles.includes(column + 1)).map((column) => [column, column + 1]);
  const ranked = [...singles.map((column) => [column]), ...pairs].map((columns) => {
    const names = rows.map((row) =>
      columns
        .map((column) => row[column] ?? '')
        .join(' ')
        .trim(),
    );
    return {
      columns,
      letters: names.reduce((sum, name, i) => sum + likeness(name, addressIn(rows[i][email])), 0),
      whole: names.filter((name) => name.includes(' ')).length,
      distance: Math.min(...columns.map((column) => (email < 0 ? column : Math.abs(email - column)))),
    };
  });
  ranked.sort(
    (a, b) =>
      b.letters - a.letters || b.whole - a.whole || a.columns.length - b.columns.length || a.distance - b.distance,
  );
  const best = ranked.at(0)?.columns ?? [];
  // "Berg, Kai, kai.berg@example.org" has the last name first.
  const reversed = rows.filter((row) => {
    const [[one = ''], [other = ''] = []] = [...best, -1].map((column) => wordsOf(row[column] ?? '')),
      mailbox = wordsOf(addressIn(row[email]).split('@')[0]).join('');
    return one && other && mailbox.startsWith(other[0]) && mailbox.indexOf(one) > 0;
  });
  return 2 * reversed.length > rows.length ? [...best].reverse() : best;
}

function namedColumns(headings: string[]): Partial<Record<Use, number>> | undefined {
  const find = (pattern: RegExp): number => headings.findIndex((heading) => pattern.test(heading));
  const [first, last, full = -1] = [find(FIRST_NAME), find(LAST_NAME), FULL_NAME.map(find).find((at) => at >= 0)];
  if (first >= 0 && last >= 0) return { first, last };
  // "Name" beside "Vorname" is the last name.
  if (Math.max(first, last) >= 0 && /^(name|nom)$/.test(headings[full] ?? ''))
    return first >= 0 ? { first, last: full } : { first: full, last };
  if (full >= 0) return { full };
  return Math.max(first, last) >= 0 ? { first, last } : undefined;
}

// Returns a use for each column. `header` is empty for a table without headings.
export function proposeUses(header: string[], rows: string[][]): Use[] {
  const headings = header.map(plain),
    email = emailColumn(headings, rows);
  const [one, other] = nameColumns(headings, rows, email);
  const names = namedColumns(headings) ?? (other === undefined ? { full: one } : { first: one, last: other });
  const found = Object.entries({ email, ...names }) as [Use, number][];
  return indexes([header, ...rows]).map((column) => found.find(([, at]) => at === column)?.[0] ?? '');
}
