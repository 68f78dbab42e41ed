// SPDX-License-Identifier: Apache-2.0
// Shifts as the screens need them: in milliseconds, and cut to what is shown.
import { ActorKind, Role } from '$proto/common_pb';
import type { Event } from '$proto/log_pb';
import { ScheduleService, type OnCall, type Shift } from '$proto/schedule_pb';
import { client } from '../../api/client';
import {
  clock,
  DAY,
  duration,
  fromField,
  isoDate,
  localDate,
  moment,
  startOfDay,
  timeOfDay,
  wire,
} from '../../api/time';
import { changes, changesRoles, isolate } from '../../api/words';
import { resourceName } from '../../shell/names.svelte';
import { colourOf, isSkipped, nameOf, onCallName, people } from '../../shell/who.svelte';

export const schedules = client(ScheduleService);
export const DAYS = 14;

// Who loses their access loses their shifts.
export const concernsShifts = (event: Event) =>
  changesRoles(event) || changes('schedule', 'override', 'contact', 'provider')(event);

export const titleOf = (o: Pick<OnCall, 'displayName' | 'schedule'>) =>
  o.displayName || resourceName('schedule', o.schedule);

// "24 h", "7 d", "11 h 15": most shifts are round.
export const lasting = (ms: number) =>
  duration(ms)
    .replace(/ (00|0 h)$/, '')
    .replaceAll(' ', '\u00a0');

// The ways to change a shift, as GetAllowedActions names them.
export type Way = 'request_cover' | 'swap' | 'override';

export type Span = Pick<Shift, 'startsAt' | 'endsAt'>;

export interface Turn {
  from: number;
  until: number;
  users: string[];
  skipped?: boolean; // nobody is on call on purpose, so it is no gap
  preview?: boolean; // it comes from a dry run
  mark?: string; // "Override" or "Swapped", unless the rotation gives it
  insteadOf?: string;
}

export const turnOf = (s: Pick<Shift, 'startsAt' | 'endsAt' | 'users'> & { skipped?: boolean }): Turn => ({
  from: moment(s.startsAt),
  until: moment(s.endsAt),
  users: s.users,
  skipped: s.skipped,
});
export const isGap = ({ users, skipped }: Pick<Turn, 'users' | 'skipped'>) => !users.length && !skipped;

export const cut = (turns: Turn[], from: number, until: number) =>
  turns
    .map((t) => ({ ...t, from: Math.max(t.from, from), until: Math.min(t.until, until) }))
    .filter((t) => t.from < t.until);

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

// Returns each person's colour class. People keep their usual colour, unless two of them share it.
export function coloursOf(turns: Turn[]) {
  const users = [...new Set(turns.flatMap((turn) => turn.users))].sort(),
    usual = users.map(colourOf);
  const free = ['p1', 'p2', 'p3', 'p4', 'p5', 'p6', 'p7', 'p8'].filter((colour) => !usual.includes(colour));
  return new Map(usual.map((colour, i) => [users[i], usual.indexOf(colour) < i ? (free.shift() ?? colour) : colour]));
}

export const dateTime = (ms: number) =>
  `${localDate(ms).replace(/(\w{3})\w*$/, '$1')}${Math.abs(ms - clock()) > 300 * DAY ? ` ${isoDate(ms).slice(0, 4)}` : ''} ${timeOfDay(ms)}`;

// "Mon 4 Jan 09:00 to Mon 11 Jan 09:00".
export const period = (from: number, until: number) =>
  `${from <= clock() && clock() < until ? 'Now' : dateTime(from)} to ${dateTime(until)}`;
export const periodOf = (s: Span) => period(moment(s.startsAt), moment(s.endsAt));
export const overlaps = (a: Span, b: Span) =>
  moment(a.startsAt) < moment(b.endsAt) && moment(b.startsAt) < moment(a.endsAt);
export const names = (users: string[]) => users.map((user) => isolate(onCallName(user))).join(' and ') || 'Nobody';
export const responders = (except = '') =>
  people()
    .filter(
      (user) =>
        user.kind === ActorKind.USER && user.role >= Role.RESPONDER && user.name !== except && !isSkipped(user.name),
    )
    .map(({ name }): [string, string] => [name, nameOf(name)]);
export const schedulePath = (name: string) => `/oncall/${name}${name === 'new' ? '?view' : ''}`;

export const lastMonday = (ms: number) => startOfDay(ms, -((new Date(isoDate(ms)).getUTCDay() + 6) % 7));

// Months are written "2027-01". A week that spans two months opens the later one, which shows more of the future.
export const thisMonth = () => isoDate(startOfDay(lastMonday(clock()), 6)).slice(0, 7);

export function addMonths(month: string, n: number) {
  const date = new Date(`${month}-01`);
  date.setUTCMonth(date.getUTCMonth() + n);
  return date.toISOString().slice(0, 7);
}

// The six weeks that a month view shows, starting on a Monday.
export function gridOf(month: string) {
  const from = lastMonday(fromField(`${month}-01`));
  return { from, until: startOfDay(from, 42) };
}

export function spanOf(month: string) {
  const { from, until } = gridOf(month);
  return { startsAt: wire(from), endsAt: wire(until) };
}
