// SPDX-License-Identifier: Apache-2.0
// What the timeline and a schedule's calendar share.
import { ShiftOrigin, ShiftService, type ScheduleLane } from '$proto/shift_pb';
import { client } from '../../api/client';
import { moment } from '../../api/time';
import { turnOf, type Span, type Turn } from '../oncall/shifts';

export const shiftService = client(ShiftService);

// A shift that was clicked.
export interface Picked {
  lane: ScheduleLane;
  turn: Turn;
  button: HTMLElement;
}

const MARKS: Partial<Record<ShiftOrigin, string>> = {
  [ShiftOrigin.OVERRIDE]: 'Override',
  [ShiftOrigin.SWAP]: 'Swapped',
};

export const turnsOf = (lane: ScheduleLane): Turn[] =>
  lane.shifts.map((shift) => ({ ...turnOf(shift), mark: MARKS[shift.origin], insteadOf: shift.insteadOf }));

export const touches = ({ startsAt, endsAt }: Span, { from, until }: Pick<Turn, 'from' | 'until'>) =>
  moment(startsAt) < until && from < moment(endsAt);
