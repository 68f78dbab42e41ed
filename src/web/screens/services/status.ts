// SPDX-License-Identifier: Apache-2.0
import { AlertSeverity } from '$proto/alert_pb';
import type { Service } from '$proto/service_pb';
import { local, moment } from '../../api/time';
import { word } from '../../api/words';
import type { Cell } from '../../forms/resource';

export const severities = [AlertSeverity.CRITICAL, AlertSeverity.ERROR, AlertSeverity.WARNING, AlertSeverity.INFO].map(
  (value) => ({ value, label: word(AlertSeverity[value]) }),
);

// The notes of a simulation have times in RFC 3339.
export const withLocalTimes = (note: string) =>
  note.replace(/\d{4}-\d\d-\d\dT[\d:.]+Z/g, (time) => local(Date.parse(time)));

// Whether a new alert of the service would page.
export function pagingStatus(service: Service, now: number): Cell {
  if (!service.policy) return { text: 'No policy', tone: 'warn' };
  if (service.shadow) return { text: 'Shadow mode', tone: 'warn' };
  if (moment(service.maintenanceStartsAt) <= now && now < moment(service.maintenanceEndsAt))
    return { text: 'In maintenance', tone: 'warn' };
  return { text: 'Enabled', tone: 'ok' };
}
