// SPDX-License-Identifier: Apache-2.0
// The people in schedules and escalation policies whom a page would not reach, each with the reason.
// Only the people on the screen are checked: see checkReachability().
import { RiskKind, type Risk } from '$proto/common_pb';
import { query } from './live';
import { shellSchedules } from './shellSchedules';
import { changes, changesRoles } from './words';

const affectsPaging = changes('schedule', 'override', 'policy', 'contact', 'provider', 'user', 'team');
const BATCH = 200;
const watched = new Set<string[]>();
let checked = new Set<string>(),
  queued = false;

export const unreachable = query(
  async () => {
    checked = new Set([...watched].flat().filter(Boolean));
    const users = [...checked],
      reasons = new Map<string, Risk>();
    while (users.length) {
      const { risks } = await shellSchedules.listRisks({ users: users.splice(0, BATCH) });
      for (const risk of risks) if (risk.kind === RiskKind.UNREACHABLE) reasons.set(risk.user, risk);
    }
    return reasons;
  },
  (event) => changesRoles(event) || affectsPaging(event),
  0,
  () => checked.size,
);

// Includes these users in `unreachable` until the returned function is called: $effect(() => checkReachability([user])).
export function checkReachability(users: string[]) {
  watched.add(users);
  if (!queued && users.some((user) => user && !checked.has(user))) {
    queued = true;
    setTimeout(() => {
      queued = false;
      unreachable.reload();
    });
  }
  return () => void watched.delete(users);
}
