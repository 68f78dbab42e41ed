// SPDX-License-Identifier: Apache-2.0
// Reads pasted people: a spreadsheet's rows, or else a list. All rows of a table are read by the same columns.
import Papa from 'papaparse';
import { notAnAddress, personOf, readList, tidyName, wordsOf, type Entry } from './addresses';
import { NO_VALUE, hasKnownHeading, proposeUses, standsAboveAddresses, type Use } from './columns';

// How a table is read.
export interface Layout {
  delimiter: string;
  hasHeadings: boolean;
  uses?: Use[]; // absent: as proposed
}

export interface Table extends Layout {
  uses: Use[];
  headings: string[];
  examples: string[]; // a cell of each column
  headingLine: string;
  skipped: string[]; // the lines above the headings
}

interface Row {
  line: string;
  cells: string[];
  badQuotes: boolean;
}

// Tabs and semicolons outrank commas, which may be part of a name.
const DELIMITERS = ['\t', '|', ';', ','];

function rowsOf(text: string, delimiter: string): Row[] {
  const rows: Row[] = [];
  let start = 0;
  Papa.parse<string[]>(text, {
    delimiter,
    newline: '\n',
    step({ data, errors, meta }) {
      const line = text.slice(start, (start = meta.cursor)).replace(/\n$/, '');
      rows.push({ line, cells: data.map((cell) => cell.trim()), badQuotes: errors.length > 0 });
    },
  });
  return rows.filter(({ line }) => /[\p{L}\d]/u.test(line));
}

const hasAddress = ({ line }: Row): boolean => line.includes('@');
// True for a line such as "Aziz, Noor <noor@example.org>", which may have been added below a table.
const isTyped = (line: string): boolean => !/[\t|;]/.test(line) && !!personOf(line);
const cellsOf = (rows: Row[]): string[][] => rows.map(({ cells }) => cells);

// Returns the index of the row with the headings, or -1. It stands above the first address.
function headingRow(rows: Row[]): number {
  const first = rows.findIndex(hasAddress),
    above = cellsOf(first < 0 ? rows : rows.slice(0, first));
  const known = above.findLastIndex(hasKnownHeading);
  return known >= 0 || first < 0
    ? known
    : above.findIndex((cells) => standsAboveAddresses(cells, cellsOf(rows.slice(first))));
}

// False for a list such as "noor@example.org, Braun, Felix <felix@example.org>".
function looksLikeRow({ line, cells }: Row, alone: boolean): boolean {
  const addresses = cells.filter((cell) => cell.includes('@'));
  const hasText = cells.some((cell) => /\p{L}/u.test(cell) && !cell.includes('@'));
  const isTypo = cells.length === 2 && /^[^@]+@[^.]+,\p{L}+$/u.test(line); // kai@example,org
  return hasText && !isTypo && !/<.+@/.test(line) && (alone ? addresses.length === 1 : addresses.length > 0);
}

// Undefined if the text is a list.
function detectLayout(text: string): Layout | undefined {
  const candidates = DELIMITERS.map((delimiter) => {
    const rows = rowsOf(text, delimiter),
      people = rows.some(hasAddress) ? rows.filter(hasAddress) : rows;
    return { delimiter, rows, people, split: people.filter(({ line, cells }) => cells.length > 1 && !isTyped(line)) };
  });
  for (const { delimiter, rows, people, split } of candidates.sort((a, b) => b.split.length - a.split.length)) {
    const headings = rows[headingRow(rows)]?.cells ?? [];
    if (headings.length > 1) return { delimiter, hasHeadings: true };
    const isGrid = delimiter === '\t' && (rows.length > 1 || !split.every(({ cells }) => cells.every(personOf)));
    const fitting = isGrid ? split : split.filter((row) => looksLikeRow(row, rows.length === 1));
    if (fitting.length && 2 * fitting.length >= people.length) return { delimiter, hasHeadings: headings.length > 0 };
  }
  return headingRow(rowsOf(text, '\t')) < 0 ? undefined : { delimiter: '\t', hasHeadings: true };
}

const isSameName = (a: string, b: string): boolean => wordsOf(a).sort().join() === wordsOf(b).sort().join();

function entryOf({ line, cells, badQuotes }: Row, { uses, headings }: Table): Entry {
  const cell = (use: Use): string => {
    const value = cells[uses.indexOf(use)] ?? '';
    return use === 'email' && NO_VALUE.test(value) ? '' : value;
  };
  // A line that was added below the table, or an address with its name in one cell.
  const added = cells.length === 1 ? personOf(cells[0]) : undefined,
    person = added ?? personOf(cell('email'));
  const parts = `${tidyName(cell('first'))} ${tidyName(cell('last'))}`.trim();
  const fullName = (added ? '' : tidyName(cell('full')) || parts) || (person?.fullName ?? '');
  const unread = (problem: string): Entry => ({ entry: line, fullName: '', email: '', problem });

  if (badQuotes) return unread('A quotation mark in this row is not closed, or stands within a cell.');
  if (headings.length && cells.slice(headings.length).some(Boolean))
    return unread('This row has more cells than there are headings. Put quotation marks around a name with a comma.');
  if (cell('email') && !person) return { ...unread(notAnAddress(cell('email'))), fullName };
  if (fullName.includes('@')) return unread(`“${fullName}” is not a name. Check the columns.`);
  if (person?.fullName && !isSameName(person.fullName, fullName))
    return {
      ...unread(`“${cell('email')}” names somebody else. Leave only this person’s address in the cell.`),
      fullName,
    };
  if (!fullName && !person) return unread('This row has no name and no address in the chosen columns.');
  return { entry: line, fullName, email: person?.email ?? '' };
}

// `chosen` is what the admin has changed, or what an earlier attempt has used.
export function readPasted(pasted: string, chosen?: Layout): { entries: Entry[]; table?: Table } {
  const text = pasted
    .normalize()
    .replace(/[\u200b\ufeff]/g, '')
    .replace(/\r\n?/g, '\n')
    .replace(/^("?sep=.|#[^@\n]*$)"?\n/gim, (line) => (hasKnownHeading(line.split(/[\t|;,]/)) ? line : ''));
  const layout = chosen ?? detectLayout(text);
  if (!layout) return { entries: readList(text) };
  const all = rowsOf(text, layout.delimiter),
    at = layout.hasHeadings ? Math.max(headingRow(all), 0) : -1;
  const { cells: headings = [], line: headingLine = '' } = all[at] ?? {};
  const rows = all.slice(at + 1).filter(({ line }) => line !== headingLine);
  const proposed = proposeUses(
    headings,
    cellsOf(rows.filter(({ cells }) => cells.length > 1 || headings.length === 1)),
  );
  const uses = proposed.map((use, column) => (layout.uses ? (layout.uses[column] ?? '') : use));
  const table: Table = {
    ...layout,
    uses,
    headings,
    headingLine,
    examples: uses.map((_, column) => rows.find(({ cells }) => cells[column])?.cells[column] ?? ''),
    skipped: all.slice(0, Math.max(at, 0)).map(({ line }) => line),
  };
  return { table, entries: rows.map((row) => entryOf(row, table)) };
}
