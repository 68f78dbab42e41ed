// SPDX-License-Identifier: Apache-2.0
// The audit log's search runs in the browser, and the server writes its CSV. This picks the matching rows from that file.
import type { AuditEntry } from '$proto/access_pb';
import { moment } from '../../api/time';

const RECORD = /(?:"[^"]*"|[^"\n])*\n/g,
  CELL = /((?:"[^"]*")+|[^,\n]*)[,\n]/g;

// A change has its event's number. A denied request has none. The server adds quotes and apostrophes to some cells.
const keyOf = (event: string, ...others: string[]): string => event || others.join('\n').replace(/["']/g, '');

export function onlyEntries(csv: string, entries: AuditEntry[]): string {
  const wanted = new Set(
    entries.map(({ seq, at, actor, description }) => {
      const time = `${new Date(moment(at)).toISOString().slice(0, 19).replace('T', ' ')} UTC`;
      return keyOf(seq ? `${seq}` : '', time, actor?.name ?? '', description);
    }),
  );
  const cellsOf = (record: string): string[] => [...record.matchAll(CELL)].map(([, cell]) => cell);
  const [header = '', ...records] = csv.match(RECORD) ?? [];
  const columns = ['time', 'actor', 'description'].map((name) => cellsOf(header).indexOf(name)),
    event = cellsOf(header).indexOf('event');
  const isWanted = (cells: string[]): boolean => wanted.has(keyOf(cells[event], ...columns.map((i) => cells[i])));
  return header + records.filter((record) => isWanted(cellsOf(record))).join('');
}
