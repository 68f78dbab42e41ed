// SPDX-License-Identifier: Apache-2.0
// The post-mortem's small dialogs. They are loaded on demand.
import { PostmortemService, type Action, type Postmortem } from '$proto/postmortem_pb';
import { client } from '../../api/client';
import { DAY, clock, fromField, isoDate, moment, wire } from '../../api/time';
import type { Field, Questionnaire } from '../../parts/Questions.svelte';
import { me } from '../../shell/who.svelte';
import { responders } from '../room/questions';

const service = client(PostmortemService);
const endOf = (day: string) => wire(fromField(`${day}T23:59:59`));
const actionFields = (title: string, owner: string, due: number): Field[] => [
  { label: 'Title', value: title },
  { label: 'Owner', choices: responders(), value: owner },
  { label: 'Due date', type: 'date', value: isoDate(due) },
];

export const addAction = ({ incidentId }: Postmortem): Questionnaire => ({
  title: 'Add action item',
  text: 'Another owner is notified without being paged, if they have a suitable contact method.',
  verb: 'Add',
  fields: actionFields('', me.name, clock() + 14 * DAY),
  submit: (title, owner, day) => service.addAction({ incidentId, action: { title, owner, dueAt: endOf(day) } }),
});

export const editAction = ({ incidentId, number, title, owner, dueAt, state }: Action): Questionnaire => ({
  title: `Action item ${number}`,
  verb: 'Save',
  fields: [
    ...actionFields(title, owner, moment(dueAt)),
    {
      label: 'Status',
      choices: [
        ['1', 'Open'],
        ['2', 'Done'],
        ['3', 'Dropped'],
      ],
      value: `${state}`,
    },
  ],
  submit: (title, owner, day, state) =>
    service.updateAction({
      incidentId,
      action: { number, title, owner, dueAt: endOf(day), state: +state },
      updateMask: { paths: ['title', 'owner', 'state', ...(day === isoDate(moment(dueAt)) ? [] : ['due_at'])] },
    }),
});

export const changeOwner = ({ incidentId, owner }: Postmortem): Questionnaire => ({
  title: 'Change owner',
  verb: 'Change owner',
  fields: [{ label: 'Owner', choices: responders(), value: owner }],
  submit: (owner) => service.updatePostmortem({ postmortem: { incidentId, owner }, updateMask: { paths: ['owner'] } }),
});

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
