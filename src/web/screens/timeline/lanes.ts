// SPDX-License-Identifier: Apache-2.0
// What the timeline and a schedule's calendar share.
import { ShiftOrigin, ShiftService, type ScheduleLane } from '$proto/shift_pb';
import { client } from '../../api/client';
import { moment } from '../../api/time';
import { cut, turnOf, type Span, type Turn } from '../oncall/shifts';
import type { Period } from './board';

export const shiftService = client(ShiftService);

// A shift that was clicked.
export interface Picked {
  lane: ScheduleLane;
  turn: Turn;
  selected?: boolean; // the user has selected this period, which may have several shifts
}

const MARKS: Partial<Record<ShiftOrigin, string>> = {
  [ShiftOrigin.OVERRIDE]: 'Override',
  [ShiftOrigin.SWAP]: 'Swapped',
};

export const turnsOf = (lane: ScheduleLane): Turn[] =>
  lane.shifts.map((shift) => ({ ...turnOf(shift), mark: MARKS[shift.origin], insteadOf: shift.insteadOf }));

export const touches = ({ startsAt, endsAt }: Span, { from, until }: Pick<Turn, 'from' | 'until'>) =>
  moment(startsAt) < until && from < moment(endsAt);

// Where a moment lies in a period, as a length for CSS.
export const shareOf = ({ from, until }: Period, ms: number): string =>
  `${(100 * (Math.min(Math.max(ms, from), until) - from)) / (until - from)}%`;

// A selected period belongs to whoever has the shift in which it was begun.
export function selectedTurn(turns: Turn[], { from, until }: Period, start: Period): Turn | undefined {
  const inside = cut(turns, from, until),
    first = inside.at(start.from > from ? -1 : 0);
  return first && { from: inside[0].from, until: inside.at(-1)!.until, users: first.users };
}
