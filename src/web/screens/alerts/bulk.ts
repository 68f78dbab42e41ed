// SPDX-License-Identifier: Apache-2.0
// Applies one action to any number of alerts.
import { Code, ConnectError } from '@connectrpc/connect';
import { AlertService, BulkAction } from '$proto/alert_pb';
import { client, explain, reasonOf } from '../../api/client';
import { journal } from '../../api/journal';
import { link } from '../../api/link';

export interface Change {
  action: BulkAction;
  duration?: { seconds: bigint };
  targets?: string[];
  into?: string;
  service?: string;
  noAction?: boolean;
}
export interface Outcome {
  updated: string[];
  failures: { alertId: string; reason: string; message: string }[];
}

const BATCH = 100;
const alerts = client(AlertService);

function updateOne(alertId: string, { action, duration, targets, into, service, noAction }: Change) {
  switch (action) {
    case BulkAction.ACKNOWLEDGE:
      return alerts.acknowledgeAlert({ alertId });
    case BulkAction.RESOLVE:
      return alerts.resolveAlert({ alertId, noAction });
    case BulkAction.ESCALATE:
      return alerts.escalateAlert({ alertId });
    case BulkAction.SNOOZE:
      return alerts.snoozeAlert({ alertId, duration });
    case BulkAction.REASSIGN:
      return alerts.reassignAlert({ alertId, targets });
    case BulkAction.MOVE:
      return alerts.moveAlert({ alertId, service });
    default:
      return alerts.mergeAlert({ alertId, into });
  }
}

// Sends batches until the queue is empty. Stops early if the cluster loses its quorum.
async function updateInBatches(queue: string[], change: Change, outcome: Outcome) {
  const lost = new AbortController();
  const unsubscribe = link.subscribe(({ state }) => state === 'no quorum' && lost.abort());
  try {
    while (queue.length && !lost.signal.aborted) {
      const { updated, failures, remaining } = await alerts.bulkUpdateAlerts(
        { ...change, alertIds: queue.slice(0, BATCH) },
        { signal: lost.signal },
      );
      queue.splice(0, BATCH, ...remaining);
      outcome.updated.push(...updated);
      outcome.failures.push(...failures);
    }
  } catch (error) {
    if (!lost.signal.aborted && reasonOf(error) !== 'NO_QUORUM') throw error;
    // The single requests take the batch's place, so its outcome no longer matters.
    const batch = journal.value.at(-1);
    if (batch?.method === 'BulkUpdateAlerts') journal.remove(batch.requestId);
  } finally {
    unsubscribe();
  }
}

// Single requests are the fallback, because a node accepts them without a quorum. For one id, a failure is thrown.
export async function updateAlerts(ids: string[], change: Change) {
  const outcome: Outcome = { updated: [], failures: [] };
  const queue = ids.filter((id) => ids.length === 1 || id !== change.into);
  if (ids.length > 1) await updateInBatches(queue, change, outcome);
  for (const alertId of queue) {
    try {
      await updateOne(alertId, change);
      outcome.updated.push(alertId);
    } catch (error) {
      const concernsOnlyThisAlert =
        [Code.FailedPrecondition, Code.NotFound].includes(ConnectError.from(error).code) ||
        reasonOf(error) === 'TEAM_RESTRICTED';
      if (ids.length === 1 || !concernsOnlyThisAlert) throw error;
      outcome.failures.push({ alertId, reason: reasonOf(error), message: explain(error) });
    }
  }
  return outcome;
}

// Resolves the alerts, and throws if a team's restriction keeps any of them open.
export async function resolveAll(ids: string[]) {
  const { failures } = await updateAlerts(ids, { action: BulkAction.RESOLVE });
  const refused = failures.filter(({ reason }) => reason === 'TEAM_RESTRICTED');
  if (refused.length)
    throw new ConnectError(
      `${refused.map(({ alertId }) => alertId).join(', ')} could not be resolved: ${refused[0].message}`,
      Code.PermissionDenied,
    );
}
