// SPDX-License-Identifier: Apache-2.0
// What the incident screen has to know about commanding before any dialog is loaded.
import { IncidentState, type Incident } from '$proto/incident_pb';
import { overview } from '../../api/cluster';
import { isPrivate } from '../../api/incident';
import type { Questionnaire } from '../../parts/Questions.svelte';
import { me } from '../../shell/who.svelte';

// Makes a dialog, once questions.ts is loaded.
export type Question = (questions: typeof import('./questions')) => Questionnaire | Promise<Questionnaire>;
export type Ask = (question: Question) => unknown;

// The command's epoch goes with what the commander does, so that the cluster refuses it after a hand-off.
export const asCommander = ({ id, commander, commandEpoch }: Incident) => ({
  incidentId: id,
  commandEpoch: commander === me.name ? commandEpoch : 0n,
});

// The ways out of each state: where to, the button, the verb of the command line.
const { INVESTIGATING, CONFIRMED, MAJOR, RESOLVED } = IncidentState;
export const edges: [IncidentState, string, string][][] = [
  [],
  [
    [CONFIRMED, 'Confirm', 'confirm'],
    [MAJOR, 'Escalate to major', 'major'],
    [RESOLVED, 'Resolve', 'resolve'],
  ],
  [
    [MAJOR, 'Escalate to major', 'major'],
    [RESOLVED, 'Resolve', 'resolve'],
    [INVESTIGATING, 'Unconfirm', 'unconfirm'],
  ],
  [
    [RESOLVED, 'Resolve', 'resolve'],
    [CONFIRMED, 'Downgrade', 'downgrade'],
  ],
  [[INVESTIGATING, 'Reopen', 'reopen']],
];

const mayMerge = (incident: Incident) => !incident.drill && !isPrivate(incident);

// The incidents into which this one can be merged: the open ones, and those that were resolved last.
export const others = (one: Incident) =>
  [
    ...(overview.value.data?.open ?? []).map(({ incident }) => incident!),
    ...(overview.value.data?.resolved ?? []),
  ].filter((other) => other.id !== one.id && !other.duplicateOf && mayMerge(one) && mayMerge(other));
