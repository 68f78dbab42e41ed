// SPDX-License-Identifier: Apache-2.0
// What the screens of maintenance share.
import type { Timestamp } from '@bufbuild/protobuf/wkt';
import type { MaintenanceWindow } from '$proto/common_pb';
import { paths } from '$proto/kind_paths';
import { MaintenanceService, MaintenanceState, type Maintenance, type MaintenanceAction } from '$proto/maintenance_pb';
import type { ServiceActivity } from '$proto/service_pb';
import { client } from '../../api/client';
import { HOUR, isoDate, local, moment, timeOfDay, wallClock, zoneName } from '../../api/time';
import { isolate } from '../../api/words';
import { WEEKDAYS } from '../../forms/conflicts';
import { itemPath, type Cell } from '../../forms/resource';
import { monthlyText } from '../../resources/period';
import { resourceName } from '../../shell/names.svelte';

export const maintenances = client(MaintenanceService);

export interface Span {
  startsAt?: Timestamp;
  endsAt?: Timestamp;
}

export interface Adjustment {
  maintenance: Maintenance; // as it was when the dialog opened
  action: MaintenanceAction;
  previous: boolean; // the window that has ended, and not the next
}

// Moves a window's end with its start: once the start has passed it, and from then on until the user sets another end.
export class FollowingEnd {
  #end = 0;
  #length = HOUR;

  // Times are milliseconds, or 0 for an empty field.
  after(oldStart: number, start: number, end: number): number {
    if (end !== this.#end) this.#length = oldStart && end > oldStart ? end - oldStart : HOUR;
    return start && end && (start >= end || end === this.#end) ? (this.#end = start + this.#length) : end;
  }
}

export const repeats = ({ monthly, hours }: Pick<Maintenance, 'monthly' | 'hours'>): boolean =>
  !!monthly || hours.length > 0;

// "Checkout, Postgres and 3 more"
export function serviceNames(names: string[], shown = 3): string {
  const titles = names.slice(0, shown).map((name) => isolate(resourceName('service', name)));
  if (names.length > shown) titles.push(`${names.length - shown} more`);
  return titles.length > 1 ? `${titles.slice(0, -1).join(', ')} and ${titles.at(-1)}` : (titles[0] ?? '');
}

// "Sat 22:00 to 23:30 CET"
export function spanText({ startsAt, endsAt }: Span): string {
  const [start, end] = [moment(startsAt), moment(endsAt)];
  if (!end) return start ? `from ${local(start)}` : 'without an end';
  if (!start) return `until ${local(end)}`;
  return `${wallClock(start)} to ${isoDate(start) === isoDate(end) ? `${timeOfDay(end)}\u00a0${zoneName(end)}` : local(end)}`;
}

// "Second Tuesday of each month", "Every Sat, Sun"; empty if it takes place once.
export function repetitionText({ monthly, hours }: Maintenance): string {
  if (monthly || !hours.length) return monthlyText(monthly);
  const { weekdays } = hours[0];
  return `Every ${weekdays.length % WEEKDAYS.length ? weekdays.map((day) => WEEKDAYS[day - 1]).join(', ') : 'day'}`;
}

export function stateCell({ status }: Maintenance): Cell {
  if (status?.state === MaintenanceState.IN_PROGRESS) return { text: 'In progress', tone: 'warn' };
  return status?.state === MaintenanceState.SCHEDULED
    ? { text: 'Scheduled', tone: 'you' }
    : { text: 'Ended', tone: 'dim' };
}

export const windowPath = ({ maintenance, silence }: MaintenanceWindow): string =>
  maintenance ? itemPath(paths.maintenance, maintenance) : itemPath(paths.silence, silence);

// A sentence about the alerts that routes take out of maintenance, or else empty. `except` are silenced too.
export function routedText(activities: ServiceActivity[], except: string[] = []): string {
  const targets = [...new Set(activities.flatMap(({ routedTo }) => routedTo))].filter((name) => !except.includes(name));
  if (activities.some(({ routedByLabel }) => routedByLabel))
    return 'Alerts that a route sends to another service still page.';
  return targets.length ? `Alerts that a route sends to ${serviceNames(targets)} still page.` : '';
}
