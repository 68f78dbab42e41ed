// SPDX-License-Identifier: Apache-2.0
import type { Incident, Sitrep } from '$proto/incident_pb';
import { moment } from '../../api/time';
import { nameOf } from '../../shell/who.svelte';

// Proposes who is working on the incident. The text has no roles, because a copy of it would outlive them.
// The last sitrep's text may name the commander, so it is not copied across a handoff.
export function whoIsWorking({ roles }: Incident, last?: Sitrep): string {
  if (last && moment(roles.at(0)?.takenAt) <= moment(last.postedAt)) return last.who;
  return [...new Set(roles.map(({ holder }) => holder).filter(Boolean))].map(nameOf).join(', ');
}
