// SPDX-License-Identifier: Apache-2.0
// The room's small dialogs: what each asks, and the call that it makes. They are loaded when the first one opens.
import { AlertService } from '$proto/alert_pb';
import { ActorKind, Role } from '$proto/common_pb';
import {
  IncidentRole,
  IncidentState,
  type Incident,
  type RoleAssignment,
  type Task,
  type VendorTicket,
} from '$proto/incident_pb';
import { PostKind } from '$proto/stakeholder_pb';
import { readActions, readTargets, type Actions } from '../../api/actions';
import { client, revisionOf } from '../../api/client';
import { incidents, overview } from '../../api/cluster';
import { isPrivate, numberOf, roleAction, roleInWords, roomOf, severities } from '../../api/incident';
import { link } from '../../api/link';
import { headlineOf } from '../../api/triggered';
import { lines } from '../../api/words';
import { versions } from '../../parts/questionEdit';
import { typeNumber, type Field, type Questionnaire } from '../../parts/Questions.svelte';
import { go } from '../../shell/router.svelte';
import { isSkipped, me, nameOf, people } from '../../shell/who.svelte';
import { asCommander, stateChanges, type StateChange } from './command';
import { commandersFirst } from './commanders';
import { resolve } from './resolve';
import { noteAssignment } from './unnotified.svelte';

export { default as Questions } from '../../parts/Questions.svelte';
export { correctTimes } from './times';

type Choices = NonNullable<Field['choices']>;

const roles: Choices = [
  ['1', 'Commander'],
  ['2', 'Operations'],
  ['3', 'Communications'],
  ['4', 'Scribe'],
  ['5', 'Liaison'],
];

const RAISES: Record<number, PostKind> = {
  [IncidentState.CONFIRMED]: PostKind.CONFIRMATION,
  [IncidentState.MAJOR]: PostKind.MAJOR,
};

export const responders = (): Choices =>
  people()
    .filter(({ kind, role }) => kind === ActorKind.USER && role >= Role.RESPONDER && role <= Role.ADMIN)
    .filter(({ name }) => !isSkipped(name))
    .map(({ name }): [string, string] => [name, nameOf(name)])
    .sort((a, b) => a[1].localeCompare(b[1]));

// The people whom any of these actions accepts. If the server has not listed them all, every responder.
function peopleFor(actions: Actions, ...names: string[]): Choices {
  if (!actions.known || names.some((name) => actions.get(name)?.moreTargets)) return responders();
  return [...new Set(names.flatMap((name) => actions.get(name)?.targets ?? []))]
    .map((name): [string, string] => [name, nameOf(name)])
    .sort((a, b) => a[1].localeCompare(b[1]));
}

const readBrief = (incidentId: string) => incidents.getBrief({ incidentId });
const versionsOf = (incident: Incident, answersOf: (incident: Incident) => string[]) =>
  versions(incident, async () => (await incidents.getIncident({ incidentId: incident.id })).incident, answersOf);

// isPublic: the incident has an open entry on the status page.
export function changeState(incident: Incident, change: StateChange, isPublic: boolean): Questionnaire {
  const [to, verb] = stateChanges[change];
  if (to === IncidentState.RESOLVED) return resolve(incident, isPublic);
  return {
    title: `${incident.id}: ${verb}`,
    verb,
    text: incident.state === IncidentState.RESOLVED ? 'You become the incident commander.' : undefined,
    fields: [{ label: 'Reason', optional: true }],
    extra: {
      load: () => import('./Recipients.svelte'),
      props: () => ({ incidentId: incident.id, drill: incident.drill, visibility: incident.visibility }),
    },
    planned: () => ({ incidentId: incident.id, postKind: RAISES[to] }),
    submit: (reason) => incidents.changeIncidentState({ ...asCommander(incident), from: incident.state, to, reason }),
  };
}

export async function attachAlert({ id }: Incident): Promise<Questionnaire> {
  const api = client(AlertService),
    [{ alerts }, actions] = await Promise.all([
      api.listAlerts({ open: true, pageSize: 500 }),
      readTargets('incident', id, 'attach_alert'),
    ]);
  const choices: Choices = actions
    .targets('attach_alert', alerts, (alert) => alert.id)
    .filter(({ incidentId }) => incidentId !== id)
    .map((alert) => [alert.id, `${alert.id} ${headlineOf(alert)}${alert.incidentId && ` (in ${alert.incidentId})`}`]);
  return {
    title: 'Attach an alert',
    verb: 'Attach',
    fields: [
      { label: 'Alert', choices: [['', choices.length ? 'Choose an alert' : 'No other alert is open'], ...choices] },
    ],
    submit: (alertId) => api.attachAlert({ alertId, incidentId: id }),
  };
}

// Names the places whose holds pass on with the command.
const heldPlaces = (incidentId: string, taking: boolean): Questionnaire['extra'] => ({
  load: () => import('../outage/HeldPlaces.svelte'),
  props: () => ({ incidentId, taking }),
});

const preferring = (choices: Choices, role: IncidentRole): string | undefined =>
  choices.find(([value]) => +value === role)?.[0];

// Without `own`, the dialog asks for the role.
export async function offerRole(incident: Incident, own?: RoleAssignment): Promise<Questionnaire> {
  const actions = await (own
    ? readTargets('incident', incident.id, roleAction('offer', own))
    : readActions('incident', incident.id, true));
  const to = (choices: Choices): Field => ({ label: 'To', choices: [['', 'Choose somebody'], ...choices] });
  const send = (to: string, role: number, group: string) =>
    incidents.offerRole({ ...asCommander(incident), to, role, group });
  const planned = () => ({ incidentId: incident.id, postKind: PostKind.ROLE_OFFER });
  const text = `${isPrivate(incident) ? 'They become a member of this private incident now.' : 'Nothing changes until they accept.'} The offer expires in ten minutes.`;
  if (own) {
    const successors = peopleFor(actions, roleAction('offer', own));
    const sorted = own.role === IncidentRole.COMMANDER ? await commandersFirst(successors) : successors;
    return {
      title: `Hand off ${roleInWords(own)}`,
      text: sorted ? text : `${text} The commander rotation could not be loaded.`,
      planned,
      verb: 'Offer',
      fields: [to(sorted ?? successors)],
      extra: own.role === IncidentRole.COMMANDER ? heldPlaces(incident.id, false) : undefined,
      submit: (to) => send(to, own.role, own.group),
    };
  }
  function actionOf(role: string, group = ''): string {
    const name = roleAction('offer', { role: +role, group: +role === IncidentRole.OPS_LEAD ? group : '' });
    return actions.get(name) ? name : 'offer_new_group';
  }
  // Operations can be offered as a new group while its own offer is open.
  const possible = roles.filter(
    ([role]) => actions.can(actionOf(role)) || (+role === IncidentRole.OPS_LEAD && actions.can('offer_new_group')),
  );
  return {
    title: 'Offer a role',
    planned,
    text,
    verb: 'Offer',
    fields: [
      { label: 'Role', choices: possible, value: preferring(possible, IncidentRole.OPS_LEAD) },
      { label: 'Operations group', optional: true },
      {
        ...to(peopleFor(actions, 'offer_new_group', ...possible.map(([role]) => actionOf(role)))),
        offers: (user, role, group) => !user || actions.targets(actionOf(role, group), [user], String).length > 0,
      },
    ],
    submit: (role, group, to) => send(to, +role, group),
  };
}

export function claimRole({ id }: Incident, actions: Actions): Questionnaire {
  const possible = roles.filter(([role]) => actions.can(roleAction('claim', { role: +role, group: '' })));
  return {
    title: 'Take a role',
    text:
      link.value.state === 'no quorum'
        ? 'Without a quorum, you act in the role immediately, and its holder is paged.'
        : 'You get a vacant role immediately, and any other role after five minutes unless its holder responds.',
    verb: 'Take role',
    planned: () => ({ incidentId: id, postKind: PostKind.ROLE }),
    fields: [
      { label: 'Role', choices: possible, value: preferring(possible, IncidentRole.SCRIBE) },
      { label: 'Reason (required if the role is taken)', optional: true },
    ],
    submit: (role, reason) => incidents.claimRole({ incidentId: id, role: +role, reason }),
  };
}

// Without a quorum.
export const takeCommand = ({ id, commander, roles: [{ epoch }] }: Incident): Questionnaire => ({
  title: 'Take command',
  text: `You become the acting commander immediately, and ${nameOf(commander)} is paged. The cluster confirms this when the quorum is back, unless command has changed elsewhere.`,
  verb: 'Take command',
  fields: [{ label: 'Reason', value: 'Taking over during the outage' }],
  extra: heldPlaces(id, true),
  planned: () => ({ incidentId: id, postKind: PostKind.ROLE }),
  submit: (reason) => incidents.claimRole({ incidentId: id, role: IncidentRole.COMMANDER, roleEpoch: epoch, reason }),
});

const assignees = async (id: string): Promise<Choices> =>
  peopleFor(await readTargets('incident', id, 'add_task'), 'add_task');

const owner = (people: Choices, value = ''): Field => ({
  label: 'Assignee',
  choices: [['', 'Unassigned'], ...people],
  value,
  path: 'owner',
  optional: true,
});

export const addTask = async ({ id }: Incident): Promise<Questionnaire> => ({
  title: 'Add a task',
  text: 'The assignee gets a quiet message, not a page.',
  verb: 'Add task',
  fields: [{ label: 'Task' }, owner(await assignees(id))],
  submit: (title, owner) => incidents.addTask({ incidentId: id, title, owner }).then(noteAssignment(id)),
});

export const assignTask = async ({ id }: Incident, task: Task): Promise<Questionnaire> => ({
  title: `Task ${task.number}`,
  text: task.title,
  verb: 'Assign',
  fields: [owner(await assignees(id), task.owner || me.name)],
  edits: {
    ...versions(
      task,
      async () => (await readBrief(id)).tasks.find(({ number }) => number === task.number),
      ({ owner }) => [owner],
    ),
    save: (change, owner) =>
      incidents
        .updateTask({ ...change, incidentId: id, task: { number: task.number, owner } })
        .then(noteAssignment(id)),
  },
});

export const addTicket = ({ id }: Incident): Questionnaire => ({
  title: 'Add a vendor ticket',
  verb: 'Add ticket',
  fields: [
    { label: 'Vendor' },
    { label: 'Ticket' },
    { label: 'State', value: 'open' },
    { label: 'URL', type: 'url', optional: true },
  ],
  submit: (vendor, ticket, state, url) =>
    incidents.addVendorTicket({ incidentId: id, ticket: { vendor, ticket, state, url } }),
});

export function updateTicket({ id }: Incident, shown: VendorTicket): Questionnaire {
  const { vendor, ticket } = shown;
  const read = async () =>
    (await readBrief(id)).vendorTickets.find((one) => one.vendor === vendor && one.ticket === ticket);
  return {
    title: `Ticket ${ticket} with ${vendor}`,
    verb: 'Record state',
    fields: [{ label: 'State, in the vendor’s words', path: 'state' }],
    edits: {
      ...versions(shown, read, ({ state }) => [state]),
      save: (change, state) =>
        incidents.updateVendorTicket({ ...change, incidentId: id, ticket: { vendor, ticket, state } }),
    },
  };
}

// A link replaces an earlier link with the same URL.
export const addLink = (incident: Incident): Questionnaire => ({
  title: 'Add a link',
  verb: 'Add link',
  fields: [
    { label: 'URL', type: 'url' },
    { label: 'Title', optional: true },
  ],
  edits: {
    stored: { value: ['', ''], revision: revisionOf(incident) },
    async reload(url) {
      const brief = await readBrief(incident.id);
      return { value: ['', brief.links.find((one) => one.url === url)?.title ?? ''], revision: revisionOf(brief) };
    },
    save: ({ readSeq }, url, title) => incidents.addLink({ incidentId: incident.id, readSeq, url, title }),
  },
});

export const setImpact = (incident: Incident): Questionnaire => ({
  title: 'Impact on customers',
  verb: 'Record impact',
  fields: [
    { label: 'Customers affected', type: 'number', path: 'customers_affected' },
    { label: 'Support tickets', type: 'number', path: 'support_tickets' },
  ],
  edits: {
    ...versionsOf(incident, ({ impact }) => [`${impact?.customersAffected ?? 0}`, `${impact?.supportTickets ?? 0}`]),
    save: (change, customers, tickets) =>
      incidents.updateImpact({
        ...change,
        incidentId: incident.id,
        impact: { customersAffected: +customers, supportTickets: +tickets },
      }),
  },
});

export const changeSeverity = (incident: Incident, severity: number): Questionnaire => ({
  title: `Change the severity to SEV${severity}`,
  text: incident.visibility ? undefined : 'Stakeholders are notified of the change.',
  verb: 'Change severity',
  planned: () => ({ incidentId: incident.id, postKind: PostKind.SEVERITY, severity }),
  fields: [{ label: 'Severity', type: 'hidden', choices: severities, value: `${severity}`, path: 'severity' }],
  edits: {
    ...versionsOf(incident, (one) => [`${one.severity}`]),
    save: (change) =>
      incidents.updateIncident({
        ...change,
        commandEpoch: asCommander(incident).commandEpoch,
        incident: { id: incident.id, severity },
      }),
  },
});

export const edit = (incident: Incident): Questionnaire => ({
  title: `Edit ${incident.id}`,
  verb: 'Save',
  fields: [
    { label: 'Title', path: 'title' },
    { label: 'Affected components', type: 'groups', path: 'component_groups' },
    { label: 'Conference call URL', type: 'url', path: 'call_url', optional: true },
    { label: 'Services', type: 'services', path: 'services' },
  ],
  edits: {
    ...versionsOf(incident, (one) => [one.title, one.componentGroups.join('\n'), one.callUrl, one.services.join('\n')]),
    save: (change, title, groups, callUrl, services) =>
      incidents.updateIncident({
        ...change,
        commandEpoch: asCommander(incident).commandEpoch,
        incident: { id: incident.id, title, componentGroups: lines(groups), callUrl, services: lines(services) },
      }),
  },
});

async function mergeChoices(incident: Incident, suggested?: string): Promise<Choices> {
  const actions = await readTargets('incident', incident.id, 'merge'),
    { open = [], resolved = [] } = overview.value.data ?? {};
  const choices: Choices = [...open.map((one) => one.incident!), ...resolved].map(({ id, title, resolvedAt }) => [
    id,
    `${id} ${title}${resolvedAt ? ' (resolved)' : ''}`,
  ]);
  if (suggested && !choices.some(([id]) => id === suggested)) choices.unshift([suggested, suggested]);
  return actions.targets('merge', choices, ([id]) => id);
}

export const merge = async (incident: Incident, suggested?: string): Promise<Questionnaire> => ({
  title: `Merge ${incident.id}`,
  text: 'This incident is closed as a duplicate. The other incident takes over its work, components and recipients.',
  verb: 'Merge',
  fields: [
    { label: 'Into', value: suggested, choices: await mergeChoices(incident, suggested) },
    typeNumber(numberOf(incident.id)),
  ],
  extra: { load: () => import('./MergePreview.svelte'), props: (into) => ({ incident, into }) },
  submit: (into) => incidents.mergeIncident({ ...asCommander(incident), into }).then(() => go(roomOf(into))),
});
