// SPDX-License-Identifier: Apache-2.0
// The periods that a person can swap. A swap moves all their shifts in the period.
import { clock, DAY, HOUR, moment, wire } from '../../api/time';
import type { Period } from '../timeline/board';
import { schedules, type Span } from './shifts';

export interface Swappable {
  user: string;
  shifts: Period[];
  weeks: Period[]; // shifts on consecutive days, at most a week of them
}

const WEEK = 7 * DAY - HOUR; // when the clocks go forward

export const overlap = (a: Period, b: Period): boolean => a.from < b.until && b.from < a.until;
export const shiftsIn = ({ shifts }: Swappable, period: Period): Period[] =>
  shifts.filter((one) => overlap(one, period));
const periodOf = ({ startsAt, endsAt }: Span): Period => ({ from: moment(startsAt), until: moment(endsAt) });

function weeksOf(shifts: Period[], givenAway: Period[]): Period[] {
  const runs: Period[][] = [];
  for (const shift of shifts) {
    const run = runs.at(-1),
      pause = { from: run?.at(-1)!.until ?? 0, until: shift.from };
    const follows = pause.until - pause.from < DAY - HOUR && !givenAway.some((one) => overlap(one, pause));
    if (run && follows && shift.from - run[0].from < WEEK) run.push(shift);
    else runs.push([shift]);
  }
  return runs.filter((run) => run.length > 1).map((run) => ({ from: run[0].from, until: run.at(-1)!.until }));
}

export async function readSwappable(
  schedule: string,
  user: string,
  options?: { signal: AbortSignal },
): Promise<Swappable> {
  const asked = { schedule, endsAt: wire(clock() + 400 * DAY) };
  const [own, { overrides }] = await Promise.all([
    schedules.listUserShifts({ ...asked, user, pageSize: 1000 }, options),
    schedules.getShifts(asked, options),
  ]);
  const shifts = own.shifts.map(periodOf),
    givenAway = overrides
      .filter(({ offered, noEffect, insteadOf }) => !offered && !noEffect && insteadOf === user)
      .map(periodOf);
  return { user, shifts, weeks: weeksOf(shifts, givenAway) };
}

// The period that best matches the other half of a swap: a week for a week, and the first that follows it.
export function counterpart(of: Swappable, other: Period, several: boolean): Period | undefined {
  const [weeks, shifts] = [of.weeks, of.shifts].map((list) => list.filter((one) => !overlap(one, other)));
  const list = several && weeks.length ? weeks : shifts;
  return list.find(({ from }) => from > other.from) ?? list.at(-1);
}
