// SPDX-License-Identifier: Apache-2.0
// Schedules that follow another schedule's rotation.
import type { Conflict } from '$proto/availability_pb';
import { ConfigService } from '$proto/config_pb';
import type { Schedule } from '$proto/schedule_pb';
import { client } from '../../api/client';
import { schedules } from './shifts';

// Who is on call in a follower, relative to its primary.
export function followerRole(turnsAhead: number): string {
  const turns = turnsAhead || 1;
  if (Math.abs(turns) === 1) return turns > 0 ? 'the next person' : 'the previous person';
  return `the person ${Math.abs(turns)} turns ${turns > 0 ? 'ahead' : 'behind'}`;
}

// The only schedules that depend on a schedule are its followers.
export async function followersOf(name: string): Promise<string[]> {
  const { dependents } = await client(ConfigService).listDependents({ kind: 'schedule', name, pageSize: 1000 });
  return dependents.filter(({ kind }) => kind === 'schedule').map((follower) => follower.name);
}

const peopleOf = ({ layers }: Schedule): Set<string> => new Set(layers.flatMap(({ users }) => users).filter(Boolean));

export interface Pair {
  primary: Schedule;
  secondary: Schedule;
}

// Returns the two schedules of a conflict if they have separate lists of mostly the same people.
export async function pairOf({
  schedule,
  otherSchedule,
}: Pick<Conflict, 'schedule' | 'otherSchedule'>): Promise<Pair | undefined> {
  const [primary, secondary] = await Promise.all(
    [otherSchedule, schedule].map(async (name) => (await schedules.getSchedule({ name })).schedule!),
  );
  const [first, second] = [primary, secondary].map(peopleOf),
    shared = [...first].filter((user) => second.has(user)).length;
  return shared > 1 && 2 * shared > Math.max(first.size, second.size) ? { primary, secondary } : undefined;
}
