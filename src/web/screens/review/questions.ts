// SPDX-License-Identifier: Apache-2.0
// The post-mortem's small dialogs. They are loaded on demand.
import { PostmortemService, type Action, type Postmortem } from '$proto/postmortem_pb';
import { client } from '../../api/client';
import { DAY, clock, fromField, isoDate, moment, wire } from '../../api/time';
import { versions } from '../../parts/questionEdit';
import type { Field, Questionnaire } from '../../parts/Questions.svelte';
import { me } from '../../shell/who.svelte';
import { responders } from '../room/questions';

const service = client(PostmortemService);
const endOf = (day: string) => wire(fromField(`${day}T23:59:59`));
const read = async (incidentId: string) => (await service.getPostmortem({ incidentId })).postmortem!;
const actionFields = (owner?: string, day?: string): Field[] => [
  { label: 'Title', path: 'title' },
  { label: 'Owner', choices: responders(), value: owner, path: 'owner' },
  { label: 'Due date', type: 'date', value: day, path: 'due_at' },
];

export const addAction = ({ incidentId }: Postmortem): Questionnaire => ({
  title: 'Add action item',
  text: 'Another owner is notified without being paged, if they have a suitable contact method.',
  verb: 'Add',
  fields: actionFields(me.name, isoDate(clock() + 14 * DAY)),
  submit: (title, owner, day) => service.addAction({ incidentId, action: { title, owner, dueAt: endOf(day) } }),
});

export function editAction(action: Action): Questionnaire {
  const { incidentId, number } = action;
  return {
    title: `Action item ${number}`,
    verb: 'Save',
    fields: [
      ...actionFields(),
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
        ({ title, owner, dueAt, state }) => [title, owner, isoDate(moment(dueAt)), `${state}`],
      ),
      save: (change, title, owner, day, state) =>
        service.updateAction({
          ...change,
          incidentId,
          action: { number, title, owner, dueAt: endOf(day), state: +state },
        }),
    },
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
