// SPDX-License-Identifier: Apache-2.0
// The numbers of open alerts as people see them. The API also counts a waiting alert as silenced or acknowledged.
import type { AlertCounts } from '$proto/alert_pb';

export const STANDINGS = ['triggered', 'acknowledged', 'waiting', 'silenced'] as const;
export type Standing = (typeof STANDINGS)[number];
type Counted = Pick<AlertCounts, Standing | 'waitingAcknowledged'>;

// Each alert is in exactly one standing.
export function shownCounts(counts?: Counted): Record<Standing | 'open', number> {
  const { triggered = 0, acknowledged = 0, silenced = 0, waiting = 0, waitingAcknowledged = 0 } = counts ?? {};
  return {
    open: triggered + acknowledged + silenced,
    triggered,
    acknowledged: acknowledged - waitingAcknowledged,
    waiting,
    silenced: silenced - (waiting - waitingAcknowledged),
  };
}
