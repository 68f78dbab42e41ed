// SPDX-License-Identifier: Apache-2.0
// Who takes part in an incident, and how far each of them is.
import { Answer, NotNotifiedReason, type PagedPerson } from '$proto/alert_pb';
import { Channel } from '$proto/contact_pb';
import type { GetBriefResponse, RoleAssignment } from '$proto/incident_pb';
import { whyNotNotified } from '../../api/alert';
import { moment, wallClock } from '../../api/time';
import { count, word } from '../../api/words';
import type { IconName } from '../../parts/icons';
import { people } from '../../shell/who.svelte';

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
  if (answer === Answer.ESCALATE) return { tone: 'dim', icon: 'x', status: 'Declined' };
  if (answer === Answer.SNOOZE) return { tone: 'warn', icon: 'clock', status: 'Joining later' };
  if (answer) return { ...present, status: 'Accepted' };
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

// People who have not been reached come first.
export function rosterOf(brief: GetBriefResponse): Responder[] {
  const all = new Map<string, Responder>(),
    { roles, resolvedAt } = brief.incident!;
  const add = (user = '', how: Omit<Responder, 'user'>) => user && !all.has(user) && all.set(user, { user, ...how });
  for (const { holder, awaited } of roles) if (!awaited) add(holder, present);
  for (const person of brief.called) add(person.user, progress(person, brief));
  for (const { holder, offer, claim } of roles) {
    add(holder, { tone: 'warn', icon: 'clock', status: 'Not active yet' });
    add(offer?.to, { tone: 'warn', icon: 'clock', status: 'Offered a role' });
    add(claim?.by, present);
  }
  const users = new Set(brief.alerts.length ? people().map(({ name }) => name) : []); // an integration can acknowledge too
  for (const { id, acknowledgedBy, resolvedAt: ended } of brief.alerts)
    if (users.has(acknowledgedBy))
      add(acknowledgedBy, { ...present, detail: `${resolvedAt || ended ? 'Worked' : 'Working'} on ${id}` });
  for (const { user, role, incidentId } of brief.mergedResponders)
    add(user, {
      ...present,
      status: 'Joined',
      detail: `Was ${role === 'IC' ? 'the commander' : role} of ${incidentId}`,
    });
  for (const { owner } of brief.tasks) add(owner, { tone: 'dim', icon: 'list', status: 'Assigned' });
  for (const one of all.values()) {
    if (resolvedAt && one.tone === 'ok') Object.assign(one, { tone: 'dim', status: 'Took part' });
    const tasks = brief.tasks.filter(({ owner }) => owner === one.user).length;
    if (tasks) one.detail = [one.detail, count(tasks, 'open task')].filter(Boolean).join(' · ');
  }
  return [...all.values()].sort((a, b) => ORDER.indexOf(a.tone) - ORDER.indexOf(b.tone));
}
