// SPDX-License-Identifier: Apache-2.0
// The cover requests of one period of time off are shown, accepted and declined together.
import type { Override } from '$proto/schedule_pb';
import { moment } from '../../api/time';
import { me } from '../../shell/who.svelte';

// Requests to somebody else stay apart, because the viewer cannot answer them.
export function groupRequests(requests: Override[]) {
  const groups = new Map<string, Override[]>();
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
