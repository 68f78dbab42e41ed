// SPDX-License-Identifier: Apache-2.0
// An incident's words and addresses, as all screens have them.
import {
  IncidentRole,
  IncidentState,
  IncidentVisibility,
  type GetBriefResponse,
  type Incident,
  type RoleAssignment,
} from '$proto/incident_pb';
import type { StatusPost } from '$proto/status_pb';
import { readActions, type Actions } from './actions';
import { incidents } from './cluster';
import { query, type Query } from './live';
import { moment } from './time';

export const numberOf = (id: string) => id.replace(/^\D+/, '');
export const roomOf = (id: string) => `/i/${numberOf(id)}`;
export const idOf = (name: string) => `INC-${numberOf(name)}`;

export const isOpen = (incident: Incident) => incident.state !== IncidentState.RESOLVED;
// After corrections. An open incident has the end 0.
export const startOf = (incident?: Incident) => moment(incident?.startedAt ?? incident?.declaredAt);
export const endOf = (incident?: Incident) => moment(incident?.endedAt ?? incident?.resolvedAt);

export const isPrivate = (incident: Incident) => incident.visibility === IncidentVisibility.PRIVATE;
// The user gets placeholders instead of its texts.
export const isLocked = (incident: Incident) => isPrivate(incident) && !incident.callerIsMember;
export const visibilityOf = (incident: Incident) => ['', 'Quiet', 'Private'][incident.visibility];

export const stateNames = ['', 'Investigating', 'Confirmed', 'Major incident', 'Resolved'];
export const stateOf = ({ state, drill }: Incident) =>
  drill ? `Drill: ${stateNames[state].split(' ')[0].toLowerCase()}` : stateNames[state];

// The classes of the two badges. A drill is never red.
export const severityLook = (incident: Incident) =>
  incident.drill || !isOpen(incident) || incident.severity > 3 ? '' : incident.severity < 3 ? 'solid' : 'warn';
export const stateLook = ({ state, drill }: Incident) => (drill ? '' : ['', 'warn', 'fire', 'solid', 'ok'][state]);

// When customers were last told, or 0. A post from before the incident was reopened does not count.
export const toldAt = ({ reopenedAt }: Incident, status?: StatusPost) =>
  moment(status?.postedAt) > moment(reopenedAt) ? moment(status?.postedAt) : 0;

export const severities: [string, string][] = [
  ['1', 'SEV1: most customers cannot use the product'],
  ['2', 'SEV2: many customers, or a core function'],
  ['3', 'SEV3: some customers, with a way around'],
  ['4', 'SEV4: no customer notices'],
];

// By IncidentRole: as announcements have it, and as the command line does.
const roleNames = ['', 'IC', 'Ops', 'Comms', 'Scribe', 'Liaison'];
type Post = Pick<RoleAssignment, 'role' | 'group'>;
export const roleName = ({ role, group }: Post) =>
  (role === IncidentRole.COMMANDER ? 'Commander' : roleNames[role]) + (group && `/${group}`);
export const roleInWords = (post: Post) => (post.role === IncidentRole.COMMANDER ? 'command' : roleName(post));

export function roleLine(verb: string, id: string, { role, group }: Post) {
  if (role === IncidentRole.COMMANDER) return `ic ${verb} ${numberOf(id)}`;
  return `role ${verb} ${numberOf(id)} ${roleNames[role].toLowerCase()}${group && ` --group '${group.replaceAll("'", "'\\''")}'`}`;
}

// The name of an action on a role, such as "offer/operations/database".
const roleKeys = ['', 'commander', 'operations', 'communications', 'scribe', 'liaison'];
export const roleAction = (verb: string, { role, group }: Post): string =>
  `${verb}/${roleKeys[role]}${group && `/${group}`}`;

export const holds = (incident: Incident, user: string, role: IncidentRole) =>
  incident.roles.some((post) => post.role === role && post.holder === user);

// The brief, and what this user can do with the incident.
export type Brief = GetBriefResponse & { actions: Actions };

async function readBrief(incidentId: string): Promise<Brief> {
  const [brief, actions] = await Promise.all([incidents.getBrief({ incidentId }), readActions('incident', incidentId)]);
  return Object.assign(brief, { actions });
}

// The events of alerts name no incident. A pager event without a service may be about a new responder request,
// and an event without an alert about a deploy.
export function briefOf(incidentId: string) {
  const brief: Query<Brief> = query(
    () => readBrief(incidentId),
    ({ incidentId: id, what, noQuorum }) =>
      noQuorum || what.case === 'access' || what.case === 'declared' // another incident can take this one over
        ? true
        : what.case === 'pager'
          ? !what.value.service ||
            !what.value.alertId ||
            !!brief.value.data?.alerts.some((alert) => alert.id === what.value.alertId)
          : id === incidentId && (what.case !== 'note' || what.value.text.startsWith('ALT-')), // attaching an alert adds such a note
    15_000,
  );
  return brief;
}
