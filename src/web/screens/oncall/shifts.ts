// SPDX-License-Identifier: Apache-2.0
// Shifts as the screens need them: in milliseconds, and cut to what is shown.
import type { Event } from '$proto/log_pb';
import { ScheduleService, type OnCall, type Shift } from '$proto/schedule_pb';
import { client } from '../../api/client';
import { duration, moment } from '../../api/time';
import { changes } from '../../api/words';

export const schedules = client(ScheduleService);
export const DAYS = 14;

// Who loses their access loses their shifts.
export const concernsShifts = (event: Event) => event.what.case === 'access' || changes('schedule', 'override')(event);

export const titleOf = (o: OnCall) => o.displayName || o.schedule;

// "24 h", "7 d", "11 h 15": most shifts are round.
export const lasting = (ms: number) => duration(ms).replace(/ (00|0 h)$/, '').replaceAll(' ', '\u00a0');

export interface Turn {
  from: number;
  until: number;
  users: string[];
  preview?: boolean; // it comes from a dry run
}

export const turnOf = (s: Pick<Shift, 'startsAt' | 'endsAt' | 'users'>): Turn =>
  ({ from: moment(s.startsAt), until: moment(s.endsAt), users: s.users });

export const cut = (turns: Turn[], from: number, until: number) =>
  turns.map((t) => ({ ...t, from: Math.max(t.from, from), until: Math.min(t.until, until) })).filter((t) => t.from < t.until);

// The turns with others in their place, as far as those reach.
export const replaced = (turns: Turn[], others: Turn[]) =>
  others.length ? [...cut(turns, 0, others[0].from), ...others, ...cut(turns, others.at(-1)!.until, Infinity)] : turns;

// Spreads what overlaps over as few lanes as it needs.
export function lanes<T extends Turn>(turns: T[]) {
  const all: T[][] = [];
  for (const turn of turns.toSorted((a, b) => a.from - b.from)) {
    const free = all.find((lane) => lane.at(-1)!.until <= turn.from);
    if (free) free.push(turn);
    else all.push([turn]);
  }
  return all;
}

// The reader's midnight, so many days after that moment's. A day may have 23 or 25 hours.
export function midnight(ms: number, days = 0) {
  const date = new Date(ms);
  return new Date(date.getFullYear(), date.getMonth(), date.getDate() + days).getTime();
}
