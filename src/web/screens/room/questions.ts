// SPDX-License-Identifier: Apache-2.0
// The room's small dialogs: what each asks, and the call that it makes.
import { AlertService } from '$proto/alert_pb';
import { ActorKind, Role } from '$proto/common_pb';
import { IncidentRole, IncidentState, type Incident, type RoleAssignment, type Task, type VendorTicket } from '$proto/incident_pb';
import { client } from '../../api/client';
import { incidents, overview } from '../../api/cluster';
import { numberOf, roleInWords, roomOf, severities } from '../../api/incident';
import { lines, list } from '../../api/words';
import { typeNumber, type Field, type Questionnaire } from '../../parts/Questions.svelte';
import { go } from '../../shell/router.svelte';
import { me, nameOf, people } from '../../shell/who.svelte';

type Choices = NonNullable<Field['choices']>;

const roles: Choices = [['1', 'Command'], ['2', 'Operations'], ['3', 'Communications'], ['4', 'Scribe'], ['5', 'Liaison']];

export const responders = (): Choices => people()
  .filter(({ kind, role }) => kind === ActorKind.USER && role >= Role.RESPONDER && role <= Role.ADMIN)
  .map(({ name }): [string, string] => [name, nameOf(name)]).sort((a, b) => a[1].localeCompare(b[1]));

// The command's epoch goes with what the commander does, so that the cluster refuses it after a hand-off.
export const asCommander = ({ id, commander, commandEpoch }: Incident) => ({ incidentId: id, commandEpoch: commander === me.name ? commandEpoch : 0n });

// The ways out of each state: where to, the button, the verb of the command line.
const { INVESTIGATING, CONFIRMED, MAJOR, RESOLVED } = IncidentState;
export const edges: [IncidentState, string, string][][] = [
  [],
  [[CONFIRMED, 'Confirm', 'confirm'], [MAJOR, 'Make it major', 'major'], [RESOLVED, 'Resolve', 'resolve']],
  [[MAJOR, 'Make it major', 'major'], [RESOLVED, 'Resolve', 'resolve'], [INVESTIGATING, 'Unconfirm', 'unconfirm']],
  [[RESOLVED, 'Resolve', 'resolve'], [CONFIRMED, 'Downgrade', 'downgrade']],
  [[INVESTIGATING, 'Reopen', 'reopen']],
];

export function changeState(incident: Incident, to: IncidentState): Questionnaire {
  const [, verb] = edges[incident.state].find(([state]) => state === to)!;
  return {
    title: `${incident.id}: ${verb}`, verb, text: incident.state === RESOLVED ? 'Everybody is told, and you take command.'
      : to === RESOLVED ? 'Everybody is told. Its alerts page again until they are resolved, too.' : 'Everybody is told.',
    fields: [{ label: 'Why', optional: true }],
    submit: (reason) => incidents.changeIncidentState({ ...asCommander(incident), from: incident.state, to, reason }),
  };
}

// The commander offers any role, a holder the own one.
export function offerRole(incident: Incident, own?: RoleAssignment): Questionnaire {
  const to: Field = { label: 'To', choices: [['', 'Choose somebody'], ...responders().filter(([name]) => name !== (own?.holder ?? ''))] };
  const send = (to: string, role: number, group: string) => incidents.offerRole({ ...asCommander(incident), to, role, group });
  const text = 'Nothing changes until they accept. The offer stands for ten minutes.';
  if (own) return { title: `Offer ${roleInWords(own)}`, text, verb: 'Offer', fields: [to], submit: (to) => send(to, own.role, own.group) };
  return {
    title: 'Offer a role', text, verb: 'Offer', fields: [to, { label: 'Role', choices: roles }, { label: 'Group of operations', optional: true }],
    submit: (to, role, group) => send(to, +role, group),
  };
}

export const claimRole = ({ id }: Incident): Questionnaire => ({
  title: 'Step up', text: 'A vacant role is yours at once. Otherwise it is after five minutes, unless its holder shows up.', verb: 'Step up',
  fields: [{ label: 'Role', choices: roles, value: String(IncidentRole.SCRIBE) }, { label: 'Why (needed if somebody holds it)', optional: true }],
  submit: (role, reason) => incidents.claimRole({ incidentId: id, role: +role, reason }),
});

export const callPeople = ({ id, title }: Incident): Questionnaire => ({
  title: 'Call people', text: 'They are paged until they answer.', verb: 'Call',
  fields: [{ label: 'Users, teams, schedules or services, with commas' }, { label: 'Why', value: title }],
  submit: (targets, why) => client(AlertService).callPeople({ incidentId: id, targets: list(targets), why }),
});

const owner = (value = ''): Field => ({ label: 'Who does it', choices: [['', 'Nobody yet'], ...responders()], value, optional: true });

export const addTask = ({ id }: Incident): Questionnaire => ({
  title: 'Add a task', verb: 'Add task', fields: [{ label: 'What is to be done' }, owner()],
  submit: (title, owner) => incidents.addTask({ incidentId: id, title, owner }),
});

export const assignTask = ({ id }: Incident, task: Task): Questionnaire => ({
  title: `Task ${task.number}`, text: task.title, verb: 'Assign', fields: [owner(task.owner || me.name)],
  submit: (owner) => incidents.updateTask({ incidentId: id, task: { number: task.number, owner }, updateMask: { paths: ['owner'] } }),
});

export const addTicket = ({ id }: Incident): Questionnaire => ({
  title: 'Record a vendor’s ticket', verb: 'Record ticket',
  fields: [{ label: 'Vendor' }, { label: 'Ticket' }, { label: 'State', value: 'open' }, { label: 'Address', type: 'url', optional: true }],
  submit: (vendor, ticket, state, url) => incidents.addVendorTicket({ incidentId: id, ticket: { vendor, ticket, state, url } }),
});

export const updateTicket = ({ id }: Incident, { vendor, ticket, state }: VendorTicket): Questionnaire => ({
  title: `Ticket ${ticket} with ${vendor}`, verb: 'Record state', fields: [{ label: 'State, in the vendor’s words', value: state }],
  submit: (state) => incidents.updateVendorTicket({ incidentId: id, ticket: { vendor, ticket, state }, updateMask: { paths: ['state'] } }),
});

export const addLink = ({ id }: Incident): Questionnaire => ({
  title: 'Add a link', verb: 'Add link', fields: [{ label: 'Address', type: 'url' }, { label: 'What it is', optional: true }],
  submit: (url, title) => incidents.addLink({ incidentId: id, url, title }),
});

export const setImpact = ({ id, impact }: Incident): Questionnaire => ({
  title: 'Impact on customers', verb: 'Record impact',
  fields: [{ label: 'Customers affected', type: 'number', value: `${impact?.customersAffected ?? 0}` }, { label: 'Support tickets', type: 'number', value: `${impact?.supportTickets ?? 0}` }],
  submit: (customers, tickets) => incidents.updateImpact({ incidentId: id, impact: { customersAffected: +customers, supportTickets: +tickets },
    updateMask: { paths: ['customers_affected', 'support_tickets'] } }),
});

export const edit = (incident: Incident): Questionnaire => ({
  title: `Correct ${incident.id}`, verb: 'Correct',
  fields: [{ label: 'Title', value: incident.title }, { label: 'Severity', choices: severities, value: `${incident.severity}` },
    { label: '', type: 'groups', value: incident.componentGroups.join('\n') },
    { label: 'Address of the call', type: 'url', value: incident.callUrl, optional: true }],
  submit: (title, severity, groups, callUrl) => incidents.updateIncident({ commandEpoch: asCommander(incident).commandEpoch,
    incident: { id: incident.id, title, severity: +severity, componentGroups: lines(groups), callUrl },
    updateMask: { paths: ['title', 'severity', 'component_groups', 'call_url'] } }),
});

export const others = ({ id }: Incident) => (overview.value.data?.open ?? []).map(({ incident }) => incident!).filter((other) => other.id !== id);

export const merge = (incident: Incident): Questionnaire => ({
  title: `Merge ${incident.id}`, text: 'It ends as a duplicate, and everybody goes on in the other one.', verb: 'Merge',
  fields: [{ label: 'Into', choices: others(incident).map(({ id, title }) => [id, `${id} ${title}`]) }, typeNumber(numberOf(incident.id))],
  submit: (into) => incidents.mergeIncident({ ...asCommander(incident), into }).then(() => go(roomOf(into))),
});
