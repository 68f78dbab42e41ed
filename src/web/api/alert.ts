// SPDX-License-Identifier: Apache-2.0
// What all screens say alike about an alert.
import {
  AlertKind,
  AlertState,
  Answer,
  NotNotifiedReason,
  type Alert,
  type NotNotified,
  type PagedPerson,
} from '$proto/alert_pb';
import { Channel } from '$proto/contact_pb';
import { moment, wallClock } from './time';

// Without a quorum alerts come and go without an event.
export const ALONE_MS = 10_000;

// True for a handoff, a takeover, a new incident, a due sitrep and a hold that ends. Their work is done on the incident's screen.
export const isDuty = ({ kind, incidentId }: Alert) =>
  (kind === AlertKind.COMMAND_CHANGE && !!incidentId) ||
  (kind >= AlertKind.HANDOFF && kind <= AlertKind.SITREP_DUE) ||
  kind === AlertKind.UPDATE_OVERDUE ||
  kind === AlertKind.OUTAGE_RETURNED ||
  kind === AlertKind.HOLD_ENDING;
export const isRequest = ({ kind }: Alert) =>
  kind === AlertKind.RESPONDER_REQUEST || kind === AlertKind.COMMANDER_REQUEST || kind === AlertKind.MAINTENANCE_CAUSE;
// The labels for acknowledging and declining a question about waiting alerts. Nothing extends a hold that has lasted a day.
export const answersTo = ({ kind, wordedFrom }: Alert): [yes?: string, no?: string] =>
  kind === AlertKind.MAINTENANCE_CAUSE
    ? ['It is my work', 'Not my work: page them']
    : kind === AlertKind.HOLD_ENDING && !wordedFrom?.number
      ? ['Keep holding']
      : [];
// The number that people are shown. Requests, offers and reminders have none.
export const shownId = (alert: Alert) => (isRequest(alert) || isDuty(alert) ? '' : alert.id);
// False for what stays out of the counts of alerts, as with AlertCategory.PROBLEMS.
export const isProblem = (alert: Alert) => !isRequest(alert) && !isDuty(alert) && !alert.signal?.test;

// Why somebody is paged. The API keeps these words for released programs, but they tell a reader nothing.
export const plainReason = (text: string) => text.replaceAll(', named directly', '');

// The people whose answer it wants now. Who has acknowledged is asked again when that has run out.
export const awaited = ({ state, shadow, mergedInto, people }: Alert) =>
  shadow || mergedInto || state === AlertState.RESOLVED || state === AlertState.SILENCED
    ? []
    : people.filter(
        ({ answer, needed, relieved }) =>
          !relieved && (needed ? !answer : state === AlertState.TRIGGERED && answer !== Answer.ESCALATE),
      );

export const waitsFor = (alert: Alert, user: string) => awaited(alert).some((person) => person.user === user);

// True once a message about the alert has left for the person.
export const isNotified = ({ notNotified }: PagedPerson) => !notNotified || notNotified.notifiedBefore;

// The person who is still to get a message, while none of the awaited people has had one. `user` comes first.
export function firstUnnotified(alert: Alert, user: string) {
  const people = awaited(alert).filter(({ unreachable }) => !unreachable);
  return people.some(isNotified) ? undefined : (people.find((person) => person.user === user) ?? people.at(-1));
}

// "SMS rate limit until 08:57"
export function whyNotNotified({ reason, channel, until, description }: NotNotified) {
  if (!until) return description;
  const limit = channel === Channel.SMS ? 'SMS rate limit' : 'rate limit';
  return `${reason === NotNotifiedReason.RULE_DELAY ? 'notification rules wait' : limit} until ${wallClock(moment(until))}`;
}

// "Not notified yet: SMS rate limit until 08:57", or empty.
export const notNotifiedText = (person?: PagedPerson) =>
  person?.notNotified
    ? `Not notified${person.notNotified.notifiedBefore ? ' again' : ''}${person.rulesDoneAt && !person.unreachable ? ' yet' : ''}: ${whyNotNotified(person.notNotified)}`
    : '';

// The worst first, then the oldest. Drills come last.
export const waitingFor = (alerts: Alert[] = [], user: string) =>
  alerts
    .filter((alert) => waitsFor(alert, user))
    .reverse()
    .sort((a, b) => +a.drill - +b.drill || a.signal!.severity - b.signal!.severity);
