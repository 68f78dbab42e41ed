// SPDX-License-Identifier: Apache-2.0
import { ChecklistSchema, ChecklistService, type Checklist, type ChecklistPoint } from '$proto/checklist_pb';
import { word } from '../api/words';
import { idFor, slug } from '../forms/ids';
import { crud } from '../forms/resource';
import { screen } from '../forms/screen';
import { stageName, stages } from '../screens/services/stages';
import { me } from '../shell/who.svelte';

// A saved item, which has a type name, keeps its ID: services store their evidence under that ID.
function setText(item: ChecklistPoint, text: string) {
  if (!item.$typeName && item.name === idFor(item.text)) item.name = idFor(text);
  item.text = text;
}

const nameFor = (stage: string) => stage && `${word(stage.toUpperCase())} checklist`;

// The stage is the ID, and suggests the name.
function setStage(checklist: Checklist, stage: string) {
  if (checklist.displayName === nameFor(checklist.name)) checklist.displayName = nameFor(stage);
  checklist.name = stage;
}

export default screen<Checklist>({
  schema: ChecklistSchema,
  title: 'Lifecycle',
  about:
    'A service must complete a checklist to enter its lifecycle stage. Production has a built-in checklist until you create your own.',
  deleting: 'Services can then enter the stage freely. Production returns to its built-in checklist.',
  api: crud(
    ChecklistService,
    'createChecklist',
    'updateChecklist',
    'deleteChecklist',
    'getChecklist',
    'listChecklists',
  ),
  mayCreate: () => me.admin,
  columns: [], // the lifecycle view lists the checklists
  fields: [
    {
      kind: 'choice',
      key: 'name',
      label: 'Stage',
      required: true,
      fixed: true,
      half: true,
      choices: stages.map(stageName).map((label) => ({ label, value: slug(label) })),
      set: setStage,
    },
    {
      kind: 'text',
      key: 'displayName',
      label: 'Name',
      half: true,
      placeholder: 'Production readiness',
      required: true,
      mayStayEmpty: true,
    },
    {
      kind: 'repeat',
      key: 'points',
      label: 'Items',
      noun: 'item',
      compact: true,
      blank: () => ({ name: '', text: '' }),
      fields: [
        {
          kind: 'text',
          key: 'text',
          label: 'Requirement',
          required: true,
          labelAt: 'hidden',
          placeholder: 'Backups are tested',
          set: setText,
        },
        {
          kind: 'id',
          key: 'name',
          label: 'ID',
          hint: 'Items with the same ID share their evidence across checklists.',
        },
      ],
    },
  ],
});
