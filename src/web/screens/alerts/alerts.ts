// SPDX-License-Identifier: Apache-2.0
// What the list and the single alert both say.
import { AlertService, AlertSeverity, AlertState, type Alert } from '$proto/alert_pb';
import { Urgency } from '$proto/contact_pb';
import type { Event } from '$proto/log_pb';
import { awaited, waitsFor } from '../../api/alert';
import { client } from '../../api/client';
import { countdown, moment, stamp } from '../../api/time';
import { isolate } from '../../api/words';
import type { Shape } from '../../parts/Mark.svelte';
import { me, nameOf } from '../../shell/who.svelte';

export const alerts = client(AlertService);

export const concernsAlerts = ({ what }: Event) => what.case === 'pager';

export const shapeOf = (alert: Alert): Shape =>
  alert.state === AlertState.RESOLVED ? 'tick'
  : (({ [AlertSeverity.CRITICAL]: 'diamond', [AlertSeverity.WARNING]: 'half', [AlertSeverity.INFO]: 'open' }) as Record<number, Shape>)[alert.signal?.severity ?? 0] ?? 'triangle';

export const waitsForMe = (alert: Alert) => waitsFor(alert, me.name);

const who = (user: string) => (user === me.name ? 'You' : isolate(nameOf(user)));

// Who has been paged, and may still answer.
export const askedOf = (alert: Alert) => awaited(alert).filter((p) => !p.unreachable).map((p) => p.user);

// True while it is urgent and real, and nobody has it.
export const burns = (alert: Alert) =>
  alert.state === AlertState.TRIGGERED && alert.urgency === Urgency.HIGH && !alert.drill && !alert.shadow && !alert.mergedInto;

// Where it stands, in one sentence.
export function standing(alert: Alert, now: number) {
  const { state, acknowledgedBy: by } = alert;
  if (state === AlertState.RESOLVED)
    return `${who(alert.resolvedBy)} resolved it, ${stamp(moment(alert.resolvedAt))}${alert.noAction ? '. No action was needed' : ''}`;
  if (alert.mergedInto) return `A part of ${alert.mergedInto}`;
  if (state === AlertState.SILENCED)
    return `Held back by ${alert.hold?.cause}${alert.hold?.endsAt ? ` until ${stamp(moment(alert.hold.endsAt))}` : ''}`;
  if (alert.shadow) return 'Shadow mode: it pages nobody';
  if (state === AlertState.ACKNOWLEDGED) return `${who(by)} ${by === me.name ? 'have' : 'has'} it since ${stamp(moment(alert.acknowledgedAt))}`;
  const asked = askedOf(alert);
  const waits = waitsForMe(alert) ? 'Waits for you'
    : asked.length ? `Waits for ${who(asked.at(-1)!)}${asked.length > 1 ? ` and ${asked.length - 1} more` : ''}` : 'Nobody was reached';
  return alert.escalatesAt ? `${waits}. Next step in ${countdown(moment(alert.escalatesAt) - now)}` : waits;
}
