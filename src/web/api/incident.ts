// SPDX-License-Identifier: Apache-2.0
// An incident's words and addresses, as all screens have them.
import { IncidentRole, IncidentState, type Incident, type RoleAssignment } from '$proto/incident_pb';
import { incidents } from './cluster';
import { query } from './live';

export const numberOf = (id: string) => id.replace(/^\D+/, '');
export const roomOf = (id: string) => `/i/${numberOf(id)}`;
export const idOf = (name: string) => `INC-${numberOf(name)}`;

export const isOpen = (incident: Incident) => incident.state !== IncidentState.RESOLVED;

export const stateNames = ['', 'Investigating', 'Confirmed', 'Major incident', 'Resolved'];
export const stateOf = ({ state, drill }: Incident) => (drill ? `Drill: ${stateNames[state].split(' ')[0].toLowerCase()}` : stateNames[state]);

export const severities: [string, string][] = [['1', 'SEV1: most customers cannot use the product'], ['2', 'SEV2: many customers, or a core function'],
  ['3', 'SEV3: some customers, with a way around'], ['4', 'SEV4: no customer notices']];

// By IncidentRole: as announcements have it, and as the command line does.
const roleNames = ['', 'IC', 'Ops', 'Comms', 'Scribe', 'Liaison'];
type Post = Pick<RoleAssignment, 'role' | 'group'>;
export const roleName = ({ role, group }: Post) => roleNames[role] + (group && `/${group}`);
export const roleInWords = (post: Post) => (post.role === IncidentRole.COMMANDER ? 'command' : roleName(post));

export function roleLine(verb: string, id: string, { role, group }: Post) {
  if (role === IncidentRole.COMMANDER) return `ic ${verb} ${numberOf(id)}`;
  return `role ${verb} ${numberOf(id)} ${roleNames[role].toLowerCase()}${group && ` --group '${group.replaceAll("'", "'\\''")}'`}`;
}

export const holds = (incident: Incident, user: string, role: IncidentRole) =>
  incident.roles.some((post) => post.role === role && post.holder === user);

export const briefOf = (incidentId: string) =>
  query(() => incidents.getBrief({ incidentId }), (event) => event.incidentId === incidentId && event.what.case !== 'note', 15_000);
