// SPDX-License-Identifier: Apache-2.0
// The list and the editor of escalation policies.
import { PolicySchema, PolicyService, type Policy, type PolicyStep } from '$proto/policy_pb';
import { MINUTE, wire } from '../../api/time';
import { count } from '../../api/words';
import { nameFields } from '../../forms/common';
import type { Field } from '../../forms/fields';
import { teamOwnerField } from '../../forms/owner';
import { crud } from '../../forms/resource';
import { screen } from '../../forms/screen';
import { ownerColumn } from '../../shell/teams.svelte';
import PolicyPreview from './PolicyPreview.svelte';
import { setTargets, targetLabel, targetsOf, targetSource } from './targets';

const stepFields: Field<PolicyStep>[] = [
  {
    kind: 'reference',
    key: 'users',
    label: 'Who to page',
    labelAt: 'hidden',
    placeholder: 'Page a schedule, person or team',
    to: targetSource,
    many: true,
    required: true,
    get: targetsOf,
    set: setTargets,
  },
  { kind: 'duration', key: 'wait', label: 'Escalate after', labelAt: 'side', placeholder: '5', half: true },
  {
    kind: 'choice',
    key: 'everybody',
    label: 'With several people',
    labelAt: 'hidden',
    half: true,
    choices: [
      { value: 'any', label: 'Page all at once' },
      { value: 'rotate', label: 'Round robin' },
      { value: 'all', label: 'All must acknowledge' },
    ],
    get: (step) => (step.everybody ? 'all' : step.roundRobin ? 'rotate' : 'any'),
    set: (step, mode: string) => Object.assign(step, { everybody: mode === 'all', roundRobin: mode === 'rotate' }),
  },
];

export default screen<Policy>({
  schema: PolicySchema,
  title: 'Escalation policies',
  about: 'An escalation policy decides who is paged first, and who is next if nobody acknowledges.',
  api: crud(PolicyService, 'createPolicy', 'updatePolicy', 'deletePolicy', 'getPolicy', 'listPolicies'),
  columns: [
    {
      label: 'Steps',
      cell: ({ steps }) =>
        steps.map((step) => targetsOf(step).map(targetLabel).join(', ')).join(' → ') || {
          text: 'Pages nobody',
          tone: 'warn',
        },
    },
    { label: 'Repeats', cell: ({ repeats }) => (repeats ? count(repeats, 'time') : 'No'), wide: true },
    ownerColumn,
  ],
  fields: [
    ...nameFields('Platform'),
    { kind: 'repeat', key: 'steps', label: 'Steps', noun: 'step', max: 16, compact: true, fields: stepFields },
    { kind: 'number', key: 'repeats', label: 'Repeat all steps', unit: 'times', placeholder: '0', min: 0, max: 9 },
    teamOwnerField,
  ],
  initial: () => ({
    steps: [{ schedules: new URLSearchParams(location.search).getAll('schedule'), wait: wire(5 * MINUTE) }],
  }),
  aside: PolicyPreview,
});
