// SPDX-License-Identifier: Apache-2.0
// The post-mortem's small dialogs. They are loaded on demand.
import type { Incident } from '$proto/incident_pb';
import { ActionState, ActionTicketState, PostmortemService, type Action, type Postmortem } from '$proto/postmortem_pb';
import { TeamService } from '$proto/team_pb';
import { TrackerService } from '$proto/tracker_pb';
import { client, reasonOf, revisionOf } from '../../api/client';
import { DAY, clock, fromField, isoDate, wire } from '../../api/time';
import { versions } from '../../parts/questionEdit';
import type { Field, Questionnaire } from '../../parts/Questions.svelte';
import { me } from '../../shell/who.svelte';
import { responders } from '../room/questions';
import { dueDay } from './due';

const service = client(PostmortemService);
const endOf = (day: string) => wire(fromField(`${day}T23:59:59`));
// A cluster that has not finished its upgrade takes only the time.
const withDate = <T>(day: string, send: (dueDate: string) => Promise<T>) =>
  send(day).catch((error: unknown) => {
    if (reasonOf(error) !== 'UPGRADE_PENDING') throw error;
    return send('');
  });
const read = async (incidentId: string) => (await service.getPostmortem({ incidentId })).postmortem!;
const NO_TICKET = '-'; // no tracker has this name

type Choices = NonNullable<Field['choices']>;

const byLabel = (items: { name: string; displayName: string }[]): Choices =>
  items
    .map(({ name, displayName }): [string, string] => [name, displayName || name])
    .sort((a, b) => a[1].localeCompare(b[1]));
const readTeams = async () => byLabel((await client(TeamService).listTeams({ pageSize: 1000 })).teams);
const readTrackers = async () =>
  byLabel((await client(TrackerService).listTrackers({ pageSize: 1000 })).trackers.filter(({ disabled }) => !disabled));
const openIn = (trackers: Choices): Choices => trackers.map(([name, label]) => [name, `Open a ticket in ${label}`]);
// Fields keep their positions, so those that have nothing to offer are hidden.
const shownIf = (choices: Choices): Field['type'] => (choices.length ? undefined : 'hidden');

const actionFields = (teams: Choices, owner?: string, day?: string): Field[] => [
  { label: 'Title', path: 'title' },
  {
    label: 'Owner',
    choices: teams.length ? [['', 'Only the team'], ...responders()] : responders(),
    optional: teams.length > 0,
    value: owner,
    path: 'owner',
  },
  { label: 'Team', type: shownIf(teams), choices: [['', 'No team'], ...teams], optional: true, path: 'team' },
  { label: 'Due date', type: 'date', value: day, path: 'due_at' },
];

function ticketField({ drill, visibility }: Incident, trackers: Choices): Field {
  const usual: Choices =
    drill || visibility
      ? [['', 'No ticket']]
      : [
          ['', 'In the team’s or the shared tracker'],
          [NO_TICKET, 'No ticket'],
        ];
  return { label: 'New ticket', type: shownIf(trackers), choices: [...usual, ...openIn(trackers)], optional: true };
}

export async function addAction(incident: Incident): Promise<Questionnaire> {
  const [teams, trackers] = await Promise.all([readTeams(), readTrackers()]);
  const incidentId = incident.id;
  return {
    title: 'Add action item',
    text: 'Another owner is notified without being paged, if they have a suitable contact method.',
    verb: 'Add',
    fields: [
      ...actionFields(teams, me.name, isoDate(clock() + 14 * DAY)),
      ticketField(incident, trackers),
      { label: 'Or link a ticket (key or URL)', type: shownIf(trackers), optional: true },
    ],
    submit: (title, owner, team, day, tracker, ticket) =>
      withDate(day, (dueDate) =>
        service.addAction({
          incidentId,
          action: { title, owner, team, dueAt: endOf(day) },
          dueDate,
          tracker: tracker === NO_TICKET ? '' : tracker,
          ticket,
          noTicket: tracker === NO_TICKET && !ticket,
        }),
      ),
  };
}

export async function editAction(action: Action): Promise<Questionnaire> {
  const { incidentId, number } = action;
  return {
    title: `Action item ${number}`,
    text:
      action.ticket?.state === ActionTicketState.LINKED
        ? `Closing or reopening it does the same to ${action.ticket.key}, unless another open item shares it.`
        : undefined,
    verb: 'Save',
    fields: [
      ...actionFields(await readTeams()),
      {
        label: 'Status',
        choices: [
          ['1', 'Open'],
          ['2', 'Done'],
          ['3', 'Dropped'],
        ],
        path: 'state',
      },
    ],
    edits: {
      ...versions(
        action,
        async () => (await read(incidentId)).actions.find((one) => one.number === number),
        (one) => [one.title, one.owner, one.team, dueDay(one), `${one.state}`],
      ),
      save: (change, title, owner, team, day, state) =>
        withDate(day, (dueDate) =>
          service.updateAction({
            ...change,
            incidentId,
            action: { number, title, owner, team, dueAt: endOf(day), state: +state },
            dueDate,
          }),
        ),
    },
  };
}

export async function changeTicket(shown: Action): Promise<Questionnaire> {
  const { incidentId, number } = shown;
  const action = (await read(incidentId)).actions.find((one) => one.number === number) ?? shown;
  const { state, ticket } = action;
  const request = { incidentId, number, readSeq: revisionOf(action) };
  const mayOpen = state === ActionState.OPEN && ticket?.state !== ActionTicketState.LINKED;
  const unlink: Choices = ticket ? [[NO_TICKET, `Unlink ${ticket.key || 'the ticket'}`]] : [];
  const keep: Choices = ticket ? [['', 'Change nothing']] : [];
  const choices = [...keep, ...(mayOpen ? openIn(await readTrackers()) : []), ...unlink];
  return {
    title: `Ticket of action item ${number}`,
    text: 'A linked ticket decides whether the action item is open. Unlinking leaves the ticket as it is.',
    verb: 'Save',
    fields: [
      { label: 'Link a ticket (key or URL)', optional: choices.length > 0 },
      { label: 'Or', type: shownIf(choices), choices, optional: true },
    ],
    submit: async (key, other) =>
      (key || other) &&
      service.setActionTicket(
        key
          ? { ...request, ticket: key }
          : other === NO_TICKET
            ? { ...request, unlink: true }
            : { ...request, tracker: other },
      ),
  };
}

export async function setDueDate(
  incident: Incident,
  { taskNumber, title, owner }: Pick<Action, 'taskNumber' | 'title' | 'owner'>,
): Promise<Questionnaire> {
  const [teams, trackers] = await Promise.all([readTeams(), readTrackers()]);
  return {
    title: `Due date of task ${taskNumber}`,
    text: owner ? title : `${title}. It has no assignee, so it goes to the team, or else to the post-mortem’s owner.`,
    verb: 'Set due date',
    fields: [
      { label: 'Due date', type: 'date', value: isoDate(clock() + 14 * DAY) },
      { label: 'Team', type: shownIf(teams), choices: [['', 'No team'], ...teams], optional: true },
      ticketField(incident, trackers),
    ],
    submit: (day, team, tracker) =>
      withDate(day, (dueDate) =>
        service.convertTasks({
          incidentId: incident.id,
          taskNumbers: [taskNumber],
          dueAt: endOf(day),
          dueDate,
          team,
          tracker: tracker === NO_TICKET ? '' : tracker,
          noTicket: tracker === NO_TICKET,
        }),
      ),
  };
}

// A post-mortem has its own revision.
export function changeOwner(postmortem: Postmortem): Questionnaire {
  const { incidentId } = postmortem,
    versionOf = ({ owner, revision }: Postmortem) => ({ value: [owner], revision });
  return {
    title: 'Change owner',
    verb: 'Change owner',
    fields: [{ label: 'Owner', choices: responders(), path: 'owner' }],
    edits: {
      stored: versionOf(postmortem),
      reload: () => read(incidentId).then(versionOf),
      save: ({ readSeq: revision, updateMask }, owner) =>
        service.updatePostmortem({ postmortem: { incidentId, owner, revision }, updateMask }),
    },
  };
}

export const skip = ({ incidentId }: Postmortem): Questionnaire => ({
  title: 'Skip this post-mortem',
  verb: 'Skip post-mortem',
  fields: [{ label: 'Reason' }],
  submit: (reason) => service.waivePostmortem({ incidentId, reason }),
});

export const withdraw = ({ incidentId }: Postmortem): Questionnaire => ({
  title: 'Remove from the status page',
  text: 'The text stays here, and you can publish it again. Subscribers keep the copies that they have received.',
  verb: 'Remove',
  fields: [],
  submit: () => service.publishPostmortem({ incidentId, withdraw: true }),
});
