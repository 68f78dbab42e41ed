// SPDX-License-Identifier: Apache-2.0
// What the audit screens share: their periods, the words of an entry, and the download of a text that comes in pages.
import { timestampFromMs } from '@bufbuild/protobuf/wkt';
import type { AuditEntry } from '$proto/access_pb';
import { ActorKind } from '$proto/common_pb';
import { clock, isoDate } from '../../api/time';
import { capitalise, download } from '../../api/words';
import { addDays, days, type Period, type Preset } from '../../charts/period';
import { nameOf } from '../../shell/who.svelte';

// The period of so many months, counted from January, that lies so many periods back.
function months(length: number, back: number): Period {
  const today = isoDate(clock()),
    month = +today.slice(5, 7) - 1,
    first = month - (month % length) - back * length;
  const date = (index: number, day: number) =>
    new Date(Date.UTC(+today.slice(0, 4), index, day)).toISOString().slice(0, 10);
  return days(date(first, 1), back ? date(first + length, 0) : today);
}

const lastDays = (count: number) => days(addDays(isoDate(clock()), 1 - count), isoDate(clock()));

export const PRESETS: Preset[] = [
  { id: '30d', label: 'Last 30 days', period: () => lastDays(30) },
  { id: 'quarter', label: 'This quarter', period: () => months(3, 0) },
  { id: 'last-quarter', label: 'Last quarter', period: () => months(3, 1) },
  { id: 'last-year', label: 'Last year', period: () => months(12, 1) },
];

export const ALL_TIME: Preset = { id: 'all', label: 'All time', period: () => days('2000-01-01', isoDate(clock())) };

export const boundsOf = ({ from, until }: Period) => ({
  startsAt: timestampFromMs(from),
  endsAt: timestampFromMs(until),
});

// Without the IDs of tokens and sessions.
export const sentenceOf = ({ description, code }: AuditEntry): string =>
  (code ? capitalise(description) : description).replace(/ (?:\(tok-\d+\)|\[(?:tok-|scim\/)\d+\]|with tok-\d+)/g, '');

export function actorOf({ actor, method, code }: AuditEntry): string {
  if (code) return nameOf(actor?.name ?? '') || 'Unauthenticated client';
  if (method === 'node/scim') return 'SCIM';
  return !actor?.name || actor.kind === ActorKind.NODE ? 'Watchfire' : nameOf(actor.name);
}

// Joins the texts of all pages.
export async function readText(page: (pageToken: string) => Promise<[text: string, next: string]>) {
  let all = '',
    token = '';
  do {
    const [text, next] = await page(token);
    all += text;
    token = next;
  } while (token);
  return all;
}

// Excel needs the byte order mark to read names as UTF-8.
export const downloadCsv = (name: string, csv: string) => download(`${name}.csv`, 'text/csv', `\ufeff${csv}`);
