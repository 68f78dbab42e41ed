// SPDX-License-Identifier: Apache-2.0
// What the list and the single alert both say.
import { AlertService, AlertState, HoldKind, type Alert, type Hold } from '$proto/alert_pb';
import { Urgency } from '$proto/contact_pb';
import type { Event } from '$proto/log_pb';
import { awaited, firstUnnotified, isProblem, isRequest, notNotifiedText, waitsFor } from '../../api/alert';
import { client } from '../../api/client';
import { countdown, DAY, HOUR, MINUTE, moment, stamp, wallClock } from '../../api/time';
import { isolate, word } from '../../api/words';
import { resourceName } from '../../shell/names.svelte';
import { me, nameOf } from '../../shell/who.svelte';

export const alerts = client(AlertService);

export const concernsAlerts = ({ what }: Event) => what.case === 'pager';

export const SEVERITIES = ['Critical', 'Error', 'Warning', 'Info'];
export const DURATIONS = {
  '15 minutes': 15 * MINUTE,
  '1 hour': HOUR,
  '4 hours': 4 * HOUR,
  '8 hours': 8 * HOUR,
  '1 day': DAY,
  '3 days': 3 * DAY,
  '1 week': 7 * DAY,
};

export { headlineOf, summaryOf } from '../../api/triggered';

export const waitsForMe = (alert: Alert) => waitsFor(alert, me.name);

const who = (user: string, you = 'you') => (user === me.name ? you : isolate(nameOf(user)));

// Who has been paged, and may still answer.
export const askedOf = (alert: Alert) =>
  awaited(alert)
    .filter((p) => !p.unreachable)
    .map((p) => p.user);

// True while it is urgent and real, and nobody has it.
export const burns = (alert: Alert) =>
  alert.state === AlertState.TRIGGERED &&
  alert.urgency === Urgency.HIGH &&
  !alert.drill &&
  !alert.shadow &&
  !alert.mergedInto &&
  isProblem(alert);

// Who has acknowledged the alert or is being paged; empty for nobody.
export function assigneeOf(alert: Alert, you = 'You') {
  const owner = alert.acknowledgedBy || alert.resolvedBy;
  if (owner && !waitsForMe(alert)) return who(owner, you);
  const asked = askedOf(alert),
    first = waitsForMe(alert) ? me.name : asked.at(-1);
  const others = asked.filter((user) => user !== first).length;
  return first ? `${who(first, you)}${others ? ` and ${others} more` : ''}` : '';
}

// "the silence Database upgrade"
export function causeOf({ kind, name, alertId, cause, route, maintenance }: Hold) {
  if (maintenance) return `the maintenance ${isolate(resourceName('maintenance', maintenance))}`;
  if (route) return `the wait before paging of the route ${isolate(resourceName('route', route))}`;
  const title = isolate(
    resourceName(kind === HoldKind.SILENCE ? 'silence' : kind === HoldKind.HEARTBEAT ? 'heartbeat' : 'service', name),
  );
  return kind === HoldKind.INCIDENT
    ? name
    : kind === HoldKind.GROUP
      ? `${alertId} of its group`
      : cause.slice(0, -name.length) + title;
}

// "Waiting for postgres (Di)" for a symptom, which is silenced or stays acknowledged; else empty.
function waitingText({ hold, ackHold, symptom }: Alert) {
  const held = hold ?? ackHold;
  if (held?.kind !== HoldKind.DEPENDENCY) return '';
  if (symptom && !symptom.endedAt) return symptom.description;
  return held.placeHoldId
    ? 'Waiting while its place is held'
    : `Waiting for ${isolate(resourceName('service', held.name))}`;
}

// True if a silence will cover the alert when its acknowledgement expires.
const staysSilent = ({ silence, symptom, ackHold, ackEndsAt }: Alert) =>
  !!silence && moment(silence.endsAt) > moment(symptom?.pagesAt ?? ackHold?.endsAt ?? ackEndsAt);

// What happens next, in a few words; may be empty.
export function nextEvent(alert: Alert, now: number) {
  if (alert.resolvedAt) return `${alert.expired ? 'Expired' : 'Resolved'} ${wallClock(moment(alert.resolvedAt))}`;
  if (alert.mergedInto) return `Merged into ${alert.mergedInto}`;
  if (alert.shadow) return 'Shadow mode';
  if (alert.escalatesAt) return `Escalates in ${countdown(moment(alert.escalatesAt) - now)}`;
  if (staysSilent(alert)) return `Silenced until ${wallClock(moment(alert.silence!.endsAt))}`;
  // The end of a symptom's hold is only its limit.
  if (waitingText(alert))
    return alert.symptom?.pagesAt
      ? `Would page ${alert.ackHold ? 'again ' : ''}${wallClock(moment(alert.symptom.pagesAt))}`
      : '';
  if (alert.ackHold?.kind === HoldKind.INCIDENT && alert.symptoms)
    return 'Pages again if its commander is silent for 30 min';
  if (alert.ackHold?.endsAt) return `Pages again ${wallClock(moment(alert.ackHold.endsAt))}`;
  if (alert.ackHold) return `Pages again after ${alert.ackHold.name}`;
  if (alert.ackEndsAt) return `Pages again ${wallClock(moment(alert.ackEndsAt))}`;
  if (alert.hold?.endsAt) return `Until ${wallClock(moment(alert.hold.endsAt))}`;
  return alert.urgency === Urgency.LOW ? 'Low urgency' : '';
}

// The silence or maintenance that silences the alert, or will.
export function plannedHoldOf({ hold, ackHold, silence }: Alert) {
  const held = [hold, silence, ackHold].find((one) => one?.kind === HoldKind.SILENCE || one?.maintenance);
  return (
    held &&
    (held.maintenance
      ? { noun: 'maintenance', href: `/maintenance/${held.maintenance}` }
      : { noun: 'silence', href: `/silences/${held.name}` })
  );
}

const silencedBy = (hold: Hold) =>
  `Silenced by ${causeOf(hold)}${hold.endsAt ? ` until ${stamp(moment(hold.endsAt))}` : ''}`;

// The server's status of the alert as a sentence. status may be empty.
export function standing(alert: Alert, status: string, now: number) {
  const said = word(status.toUpperCase() || AlertState[alert.state]);
  const { state, hold, silence } = alert,
    next = nextEvent(alert, now),
    assignee = assigneeOf(alert, 'you');
  if (alert.expired)
    return `Expired ${stamp(moment(alert.resolvedAt))}, because nobody repeated it. The problem may not be over`;
  if (state === AlertState.RESOLVED)
    return `${status === 'closed' ? said : 'Resolved'} by ${who(alert.resolvedBy)}, ${stamp(moment(alert.resolvedAt))}${alert.noAction ? '. No action was needed' : ''}`;
  if (alert.mergedInto) return next;
  if (state === AlertState.SILENCED && waitingText(alert)) return [waitingText(alert), next].filter(Boolean).join('. ');
  if (state === AlertState.SILENCED) return hold ? silencedBy(hold) : said;
  if (alert.shadow) return 'Shadow mode: nobody is paged';
  const declined = isRequest(alert) && alert.people.some(({ answer }) => answer);
  const assigned = assignee
    ? `${isRequest(alert) ? 'Waiting for' : 'Assigned to'} ${assignee}`
    : declined
      ? 'Nobody has accepted'
      : 'Nobody could be paged';
  const parts =
    state === AlertState.ACKNOWLEDGED
      ? [`${status === 'waiting' ? 'Acknowledged' : said} by ${who(alert.acknowledgedBy)}`]
      : [assigned, notNotifiedText(firstUnnotified(alert, me.name))];
  return [...parts, waitingText(alert), silence && silencedBy(silence), !staysSilent(alert) && next]
    .filter(Boolean)
    .join('. ');
}

// For the sender of a responder request: who has not answered within five minutes. Empty if everybody has.
export function overdueText(alert: Alert, now: number) {
  const silent = alert.people.filter(
    ({ answer, pagedAt }) => !answer && pagedAt && moment(pagedAt) + 5 * MINUTE <= now,
  );
  if (alert.forCommander || !silent.length) return '';
  const names =
    silent
      .slice(0, 3)
      .map(({ user }) => who(user))
      .join(', ') + (silent.length > 3 ? ` and ${silent.length - 3} more` : '');
  return `No answer from ${names}. If you still need help, add other responders, or phone them.`;
}
