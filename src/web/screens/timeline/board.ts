// SPDX-License-Identifier: Apache-2.0
// The periods that the timeline shows, and everything that it reads for one.
import { ConflictKind, type Conflict, type TimeOff } from '$proto/availability_pb';
import { HolidayCalendarService, type HolidayDay } from '$proto/holiday_pb';
import type { ScheduleLane } from '$proto/shift_pb';
import { all, client } from '../../api/client';
import { clock, fromField, isoDate, startOfDay, wire } from '../../api/time';
import { myName } from '../../shell/who.svelte';
import { availability } from '../oncall/availability';
import { addMonths, lastMonday } from '../oncall/shifts';
import { shiftService } from './lanes';

// Besides a team's name, a scope is one of these.
export const ALL = '@all',
  MINE = '@mine';
export const RANGES = { day: 'Day', week: 'Week', weeks: '3 weeks', month: 'Month' };
export type Range = keyof typeof RANGES;
const LANES = 25;

export interface Period {
  from: number;
  until: number;
}

export interface Board {
  scope: string;
  period: Period;
  lanes: ScheduleLane[];
  more: boolean; // the scope has further schedules
  conflicts: Conflict[];
  timeOff: TimeOff[];
  holidays: HolidayDay[];
}

export const CONFLICTS: Partial<Record<ConflictKind, string>> = {
  [ConflictKind.TIME_OFF]: 'Time off',
  [ConflictKind.OWN_BACKUP]: 'Own backup',
  [ConflictKind.UNREACHABLE]: 'Cannot be paged',
};

// The period of a range that contains a moment.
export function periodAt(range: Range, at: number): Period {
  const month = isoDate(at).slice(0, 7);
  if (range === 'month') return { from: fromField(`${month}-01`), until: fromField(`${addMonths(month, 1)}-01`) };
  const from = range === 'day' ? startOfDay(at) : lastMonday(at);
  return { from, until: startOfDay(from, { day: 1, week: 7, weeks: 21 }[range]) };
}

export function daysIn({ from, until }: Period) {
  const days: (Period & { date: string })[] = [];
  for (let at = from; at < until; at = days.at(-1)!.until)
    days.push({ from: at, until: startOfDay(at, 1), date: isoDate(at) });
  return days;
}

// Formats a date such as "2027-01-04".
export const dateAs = (date: string, options: Intl.DateTimeFormatOptions) =>
  new Date(date).toLocaleDateString('en-GB', { ...options, timeZone: 'UTC' }).replace(',', '');

// "4 to 24 January 2027".
export function periodTitle({ from, until }: Period) {
  const [first, last] = [from, until - 1].map(isoDate);
  const month = first.slice(0, 7) === last.slice(0, 7) ? undefined : 'short';
  const full = dateAs(last, {
    weekday: first === last ? 'short' : undefined,
    day: 'numeric',
    month: month ?? 'long',
    year: 'numeric',
  });
  return first === last ? full : `${dateAs(first, { day: 'numeric', month })} to ${full}`;
}

const teamsOf = (scope: string) => (scope.startsWith('@') ? [] : [scope]);
const spanOf = ({ from, until }: Period) => ({ startsAt: wire(from), endsAt: wire(until) });

async function readLanes(scope: string, period: Period) {
  const asked = { teams: teamsOf(scope), user: scope === MINE ? await myName() : '', ...spanOf(period) };
  const lanes: ScheduleLane[] = [];
  let pageToken = '';
  do {
    const page = await shiftService.getTeamTimeline({ ...asked, pageToken, pageSize: LANES - lanes.length });
    lanes.push(...page.lanes);
    pageToken = page.nextPageToken;
  } while (pageToken && lanes.length < LANES);
  return { scope, lanes, more: !!pageToken };
}

// Unless the viewer has chosen: their team's schedules, or else all if they fit, or else their own.
async function readDefault(team: string, period: Period) {
  const ofTeam = team ? await readLanes(team, period) : undefined;
  if (ofTeam?.lanes.length) return ofTeam;
  const everything = await readLanes(ALL, period),
    own = everything.more ? await readLanes(MINE, period) : undefined;
  return own?.lanes.length ? own : everything;
}

export async function readBoard(chosen: string, ownTeam: string, period: Period): Promise<Board> {
  const { scope, lanes, more } = await (chosen ? readLanes(chosen, period) : readDefault(ownTeam, period));
  const teams = teamsOf(scope),
    whole = !more && scope !== MINE,
    asked = { ...spanOf(period), pageSize: 1000 };
  const filters = period.until <= clock() ? [] : whole ? [{ teams }] : lanes.map(({ schedule }) => ({ schedule }));
  const owners = whole || teams.length ? teams : [...new Set(lanes.map((lane) => lane.ownerTeam).filter(Boolean))];
  const dates = { startDate: isoDate(period.from), endDate: isoDate(period.until - 1), pageSize: 1000 };
  const [conflicts, timeOff, holidays] = await Promise.all([
    Promise.all(
      filters.map((filter) =>
        all(
          (pageToken) => availability.listConflicts({ ...asked, ...filter, pageToken }),
          (page) => page.conflicts,
        ),
      ),
    ),
    all(
      (pageToken) => availability.listTimeOff({ ...asked, teams, pageToken }),
      (page) => page.timeOff,
    ),
    whole || owners.length ? client(HolidayCalendarService).listHolidays({ ...dates, teams: owners }) : { days: [] },
  ]);
  const shown = new Set(lanes.flatMap((lane) => lane.shifts.flatMap((shift) => shift.users)));
  return {
    scope,
    period,
    lanes,
    more,
    conflicts: conflicts.flat(),
    timeOff: timeOff.filter(({ user }) => whole || teams.length || shown.has(user)),
    holidays: holidays.days,
  };
}

// "Epiphany", or "" if the date is no holiday.
export const holidayOn = ({ holidays }: Board, date: string) =>
  [...new Set(holidays.filter((day) => day.date === date).map(({ name }) => name || 'Holiday'))].join(', ');
