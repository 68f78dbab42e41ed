// SPDX-License-Identifier: Apache-2.0
// The targets of a policy step as one list, so that one picker edits them. A target is "FIELD:NAME".
import type { PolicyStep } from '$proto/policy_pb';
import { schedules, teams, type Source } from '../../forms/sources';
import { resourceName } from '../../shell/names.svelte';
import { nameOf } from '../../shell/who.svelte';
import { responderSource } from '../oncall/responders';

const COMMANDERS = 'commanders';
const KINDS = [
  {
    field: 'schedules',
    source: schedules,
    note: 'Schedule',
    label: (name: string) => `On call in ${resourceName('schedule', name)}`,
  },
  { field: 'users', source: responderSource, note: 'Person', label: nameOf },
  { field: 'teams', source: teams, note: 'Whole team', label: (name: string) => `Team ${resourceName('team', name)}` },
  {
    field: 'managersOf',
    source: teams,
    note: 'Team owner',
    label: (name: string) => `Owner of team ${resourceName('team', name)}`,
  },
] as const;

export const targetsOf = (step: Partial<PolicyStep>) => [
  ...KINDS.flatMap(({ field }) => step[field]?.map((name) => `${field}:${name}`) ?? []),
  ...(step.commanders ? [COMMANDERS] : []),
];

export function setTargets(step: PolicyStep, targets: string[] = []) {
  for (const { field } of KINDS)
    step[field] = targets
      .filter((target) => target.startsWith(`${field}:`))
      .map((target) => target.slice(field.length + 1));
  step.commanders = targets.includes(COMMANDERS);
}

export function targetLabel(target: string) {
  const [field, name] = target.split(':');
  return KINDS.find((kind) => kind.field === field)?.label(name) ?? 'Commander rotation';
}

// Pages through one kind after the other. A token is the kind's index, followed by that kind's own token.
export const targetSource: Source = {
  plural: 'schedules, people or teams',
  label: targetLabel,
  async page(token, search) {
    const index = Number(token.slice(0, 1));
    if (index === KINDS.length)
      return { items: [{ name: COMMANDERS, displayName: targetLabel(COMMANDERS), note: 'On call' }], next: '' };
    const { field, source, note } = KINDS[index],
      { items, next } = await source.page(token.slice(1), search);
    return {
      items: items.map(({ name, displayName }) => ({
        name: `${field}:${name}`,
        displayName: displayName || name,
        note,
      })),
      next: next ? `${index}${next}` : `${index + 1}`,
      searchable: true,
    };
  },
};
