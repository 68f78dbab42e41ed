// SPDX-License-Identifier: Apache-2.0
// Reads the commander rotation: to whom command can be handed off.
import { ScheduleService } from '$proto/schedule_pb';
import { all, client } from '../../api/client';

type Choice = [name: string, label: string];

// The dialog must open even if the cluster is slow, because a handoff may be urgent.
const PATIENCE_MS = 1500;

const schedules = client(ScheduleService);

// Returns the people of the commander rotation, and who of them is on call.
async function readRotation(): Promise<{ members: string[]; onCall: string[] }> {
  const everything = await all(
    (pageToken) => schedules.listSchedules({ pageToken, pageSize: 1000 }),
    (page) => page.schedules,
  );
  const rotation = everything.filter(({ commanders }) => commanders);
  const shifts = await Promise.all(rotation.map(({ name }) => schedules.getOnCall({ schedule: name })));
  return {
    members: rotation.flatMap(({ layers }) => layers.flatMap(({ users }) => users)),
    onCall: shifts.flatMap(({ onCall }) => onCall.flatMap(({ users }) => users)),
  };
}

// Puts the commander on call first, then the rest of the rotation. Undefined if that cannot be read.
export async function commandersFirst(people: Choice[]): Promise<Choice[] | undefined> {
  const tooLate = new Promise<undefined>((resolve) => setTimeout(resolve, PATIENCE_MS));
  const rotation = await Promise.race([readRotation().catch(() => undefined), tooLate]);
  if (!rotation) return undefined;
  const { members, onCall } = rotation;
  const labelled = (wanted: (name: string) => boolean, note: string): Choice[] =>
    people.filter(([name]) => wanted(name)).map(([name, label]) => [name, label + note]);
  return [
    ...labelled((name) => onCall.includes(name), ' (commander on call)'),
    ...labelled((name) => !onCall.includes(name) && members.includes(name), ' (commander rotation)'),
    ...labelled((name) => !onCall.includes(name) && !members.includes(name), ''),
  ];
}
