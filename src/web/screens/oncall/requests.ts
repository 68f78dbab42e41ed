// SPDX-License-Identifier: Apache-2.0
// The cover requests of one period of time off are shown, accepted and declined together.
import type { ShiftSeries } from '$proto/common_pb';
import type { Override } from '$proto/schedule_pb';
import { readAllActions, type Actions } from '../../api/actions';
import { MINUTE, moment, timeOfDay } from '../../api/time';
import { me } from '../../shell/who.svelte';
import { dateTime, period, type Span } from './shifts';

export type Request = Override & { actions: Actions };

// Adds what the viewer can do with each request.
export async function withActions({ requests }: { requests: Override[] }): Promise<Request[]> {
  const actionsOf = await readAllActions(
    'override',
    requests.map(({ id }) => id),
  );
  return requests.map((request) => ({ ...request, actions: actionsOf(request.id) }));
}

// Requests to somebody else stay apart, because the viewer cannot answer them.
export function groupRequests(requests: Request[]): Request[][] {
  const groups = new Map<string, Request[]>();
  for (const request of requests) {
    const key = request.timeOff ? `${request.timeOff} ${request.user === me.name ? '' : request.user}` : request.id;
    groups.set(key, [...(groups.get(key) ?? []), request]);
  }
  return [...groups.values()];
}

// What names a group in a call to accept or decline it.
export function addressOf(group: Override[]) {
  const [{ id, timeOff, schedule }] = group;
  if (group.length === 1) return { id };
  return { id: timeOff, schedule: group.every((one) => one.schedule === schedule) ? schedule : '' };
}

// A group is ordered by start.
export const spanOfAll = (group: Override[]) => ({
  startsAt: group[0].startsAt,
  endsAt: group.reduce((last, one) => (moment(one.endsAt) > moment(last.endsAt) ? one : last)).endsAt,
});

// "7 shifts, 09:00 to 18:00, Mon 18 to Sun 24 Jan". A period stands in for the shifts that an older server leaves out.
export function describeShifts(parts: (ShiftSeries | Span)[]) {
  const all = parts.map((part) => ({ count: 1, dailyMinutes: 0, ...part }));
  const total = all.reduce((sum, { count }) => sum + count, 0);
  const from = Math.min(...all.map(({ startsAt }) => moment(startsAt)));
  const until = Math.max(...all.map(({ endsAt }) => moment(endsAt)));
  if (total <= 1) return period(from, until);
  const length = all[0].dailyMinutes * MINUTE;
  const sameHours = all.every(
    ({ dailyMinutes, startsAt }) => dailyMinutes * MINUTE === length && timeOfDay(moment(startsAt)) === timeOfDay(from),
  );
  if (!length || !sameHours) return `${total} shifts, ${period(from, until)}`;
  const [first, last] = [from, until - length].map((ms) => dateTime(ms).split(' ').slice(0, -1));
  const days = `${(first[2] === last[2] ? first.slice(0, 2) : first).join(' ')} to ${last.join(' ')}`;
  return `${total} shifts, ${timeOfDay(from)} to ${timeOfDay(from + length)}, ${days}`;
}
