// SPDX-License-Identifier: Apache-2.0
// Who takes part in an incident, and how far each of them is.
import { Answer, NotNotifiedReason, type PagedPerson } from '$proto/alert_pb';
import { Channel } from '$proto/contact_pb';
import { ParticipantState, type GetBriefResponse, type Participant, type RoleAssignment } from '$proto/incident_pb';
import { whyNotNotified } from '../../api/alert';
import { moment, wallClock } from '../../api/time';
import { count, word } from '../../api/words';
import type { IconName } from '../../parts/icons';

export interface Responder {
  user: string;
  tone: 'fire' | 'warn' | 'ok' | 'dim'; // also the order of the list
  icon: IconName;
  status: string;
  detail?: string;
}

const ORDER = ['fire', 'warn', 'ok', 'dim'];
const present = { tone: 'ok', icon: 'check', status: 'Active' } as const;

export const roleTitle = ({ role, group }: RoleAssignment) =>
  ['', 'Incident commander', 'Operations', 'Communications', 'Scribe', 'Liaison'][role] + (group && `: ${group}`);

const channelName = (channel: Channel) => (channel === Channel.SMS ? 'SMS' : word(Channel[channel]));

// "Paged" needs a message that a provider has accepted.
function progress(
  { user, answer, unreachable, notNotified }: PagedPerson,
  { notified }: GetBriefResponse,
): Omit<Responder, 'user'> {
  if (answer === Answer.SNOOZE) return { tone: 'warn', icon: 'clock', status: 'Joining later' };
  const sent = notified.find((one) => one.user === user),
    detail = notNotified && whyNotNotified(notNotified).replace(/^./, (first) => first.toUpperCase());
  if (sent) {
    const by = new Intl.ListFormat('en').format(sent.channels.map(channelName));
    return { tone: 'warn', icon: 'bell', status: 'Paged', detail: `By ${by} at ${wallClock(moment(sent.notifiedAt))}` };
  }
  if (unreachable) return { tone: 'fire', icon: 'mute', status: 'Cannot be paged', detail };
  const sending = notNotified?.reason === NotNotifiedReason.SENDING;
  return { tone: sending ? 'warn' : 'fire', icon: 'mute', status: 'Not notified yet', detail };
}

function asked(user: string, brief: GetBriefResponse): Omit<Responder, 'user'> {
  const { roles } = brief.incident!,
    request = brief.called.find((one) => one.user === user && (!one.answer || one.answer === Answer.SNOOZE));
  if (request) return progress(request, brief);
  if (roles.some(({ holder }) => holder === user)) return { tone: 'warn', icon: 'clock', status: 'Not active yet' };
  if (roles.some(({ offer }) => offer?.to === user)) return { tone: 'warn', icon: 'clock', status: 'Offered a role' };
  if (brief.tasks.some(({ owner }) => owner === user)) return { tone: 'dim', icon: 'list', status: 'Assigned' };
  return { tone: 'dim', icon: 'bell', status: 'Did not answer' };
}

function working(user: string, brief: GetBriefResponse): Omit<Responder, 'user'> {
  const { roles, resolvedAt } = brief.incident!,
    alert = brief.alerts.find(({ acknowledgedBy }) => acknowledgedBy === user),
    merged = brief.mergedResponders.find((one) => one.user === user);
  if (roles.some(({ holder }) => holder === user)) return present;
  if (brief.called.some((one) => one.user === user && one.answer === Answer.ACKNOWLEDGE))
    return { ...present, status: 'Accepted' };
  if (alert) return { ...present, detail: `${resolvedAt || alert.resolvedAt ? 'Worked' : 'Working'} on ${alert.id}` };
  if (!merged) return present;
  const role = merged.role === 'IC' ? 'the commander' : merged.role;
  return { ...present, status: 'Joined', detail: `Was ${role} of ${merged.incidentId}` };
}

// The server says who takes part, and how far. Somebody who was stood down for a teammate is left out.
function rowOf({ user, state }: Participant, brief: GetBriefResponse): Responder[] {
  if (state === ParticipantState.GONE)
    return brief.called.some((one) => one.user === user) ? [{ user, tone: 'dim', icon: 'x', status: 'Declined' }] : [];
  const one: Responder = { user, ...(state === ParticipantState.ASKED ? asked : working)(user, brief) },
    tasks = brief.tasks.filter(({ owner }) => owner === user).length;
  if (brief.incident!.resolvedAt && one.tone === 'ok') Object.assign(one, { tone: 'dim', status: 'Took part' });
  if (tasks) one.detail = [one.detail, count(tasks, 'open task')].filter(Boolean).join(' · ');
  return [one];
}

// People who have not been reached come first, and then the holders of roles.
export function rosterOf(brief: GetBriefResponse): Responder[] {
  const { roles } = brief.incident!,
    rank = ({ user }: Responder) =>
      (roles.findIndex(({ holder }) => holder === user) + roles.length + 1) % (roles.length + 1);
  return brief.participants
    .flatMap((one) => rowOf(one, brief))
    .sort((a, b) => ORDER.indexOf(a.tone) - ORDER.indexOf(b.tone) || rank(a) - rank(b));
}
