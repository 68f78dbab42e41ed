// SPDX-License-Identifier: Apache-2.0
// What the incident screen has to know about commanding before any dialog is loaded.
import { IncidentState, type Incident, type IncidentRole } from '$proto/incident_pb';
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

// The changes of state: the server's action, where it leads, the button, and the verb of the command line.
const { INVESTIGATING, CONFIRMED, MAJOR, RESOLVED } = IncidentState;
export const stateChanges = {
  confirm: [CONFIRMED, 'Confirm', 'confirm'],
  make_major: [MAJOR, 'Escalate to major', 'major'],
  resolve: [RESOLVED, 'Resolve', 'resolve'],
  unconfirm: [INVESTIGATING, 'Unconfirm', 'unconfirm'],
  downgrade: [CONFIRMED, 'Downgrade', 'downgrade'],
  reopen: [INVESTIGATING, 'Reopen', 'reopen'],
} as const;
export type StateChange = keyof typeof stateChanges;

// The roles, without the groups of operations.
export const basicRoles = [1, 2, 3, 4, 5].map((role: IncidentRole) => ({ role, group: '' }));

// The outage panel proposes a place to whoever has this action.
export const HOLD_A_PLACE = 'Hold a place';
