// SPDX-License-Identifier: Apache-2.0
import { AlertSeverity } from '$proto/alert_pb';
import { local } from '../../api/time';
import { word } from '../../api/words';

export const severities = [AlertSeverity.CRITICAL, AlertSeverity.ERROR, AlertSeverity.WARNING, AlertSeverity.INFO].map(
  (value) => ({ value, label: word(AlertSeverity[value]) }),
);

// The notes of a simulation have times in RFC 3339.
export const withLocalTimes = (note: string) =>
  note.replace(/\d{4}-\d\d-\d\dT[\d:.]+Z/g, (time) => local(Date.parse(time)));
