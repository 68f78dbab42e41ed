// SPDX-License-Identifier: Apache-2.0
import { callerName } from './cluster';
import { query } from './live';
import { shellSchedules } from './shellSchedules';
import { clock, DAY, MINUTE, moment, wire } from './time';
import { changes } from './words';

// The viewer's current or next shift within five weeks. Its end is absent if it lies beyond them.
export const myShift = query(
  async () => {
    const endsAt = wire(clock() + 35 * DAY);
    const shift = (await shellSchedules.listUserShifts({ user: await callerName, endsAt })).shifts.at(0);
    return shift && moment(shift.endsAt) >= Number(endsAt.seconds) * 1000 ? { ...shift, endsAt: undefined } : shift;
  },
  changes('schedule', 'override'),
  MINUTE,
);
