// SPDX-License-Identifier: Apache-2.0
// The writes whose outcome the user has not seen yet. An entry is stored before its request leaves, so it survives a
// reload. It cannot be sent again from here: the request itself is not stored.
import { StoredList, showsPrivate } from './store';
import { MINUTE, clock } from './time';

export interface Entry {
  requestId: string;
  tabOnly?: boolean;
  method: string;
  subject: string; // what the user recognises it by
  checksum: number;
  at: number; // of the last attempt, or when it was found to be saved
  outcome?: 'unknown' | 'saved' | 'failed' | 'expired'; // absent while its form shows the progress
  incidentId?: string;
}

const SUBJECT = /^(incidentId|alertId|title|displayName|body|whatIsBroken|why|summary)$/;
const REPEAT_MS = 10 * MINUTE; // after this, the same write as a saved one is meant as a new write

export const journal = new StoredList<Entry>();

// All text in a request, by field name. Times are left out, because forms compute them again for each click.
const textsOf = (message: object): [string, string][] =>
  Object.entries(message).flatMap(([name, value]: [string, unknown]) =>
    typeof value === 'string'
      ? [[name, value]]
      : value instanceof Object && !ArrayBuffer.isView(value)
        ? textsOf(value)
        : [],
  );

// A repeat of a write that may have been saved gets that write's entry, and so its request ID: the cluster then applies
// only one of them. Any two declarations count as repeats, since people rarely type the same title twice.
export function entryFor(method: string, message: object): Entry {
  const texts = textsOf(message);
  const checksum = [...texts.join()].reduce((sum, c) => (sum * 31 + c.charCodeAt(0)) % 999983, 0);
  const subject = texts.flatMap(([name, text]) =>
    text && SUBJECT.test(name) ? text.replace(/^(.{80}).+/su, '$1…') : [],
  );
  const repeats = (old: Entry) =>
    old.method === method &&
    (method.startsWith('Declare') ||
      (old.outcome && old.checksum === checksum && (old.outcome !== 'saved' || clock() - old.at < REPEAT_MS)));
  const earlier = journal.value.find(repeats);
  if (earlier?.outcome === 'failed' || earlier?.outcome === 'expired') journal.remove(earlier.requestId);
  else if (earlier) return { ...earlier, outcome: earlier.outcome ?? 'unknown' };
  return {
    requestId: crypto.randomUUID(),
    method,
    subject: subject.join(', '),
    checksum,
    at: clock(),
    tabOnly: showsPrivate(),
  };
}
