// SPDX-License-Identifier: Apache-2.0
// What the server says about the alerts in lists: the status of each, and whether the viewer can acknowledge it.
import { SvelteMap } from 'svelte/reactivity';
import type { Alert } from '$proto/alert_pb';
import type { Actions } from '../../api/actions';

const PATIENCE_MS = 1000;
const answers = new SvelteMap<string, { turn: number; actions?: Actions }>();
const asked = new WeakSet<Alert>();
let batch: { ids: string[]; done: Promise<void> } | undefined;
let turns = 0;

async function send(ids: string[]): Promise<void> {
  const api = await import('../../api/actions').catch(() => undefined);
  const turn = ++turns;
  batch = undefined;
  const actionsOf = await api?.readAllActions('alert', ids, ['acknowledge']);
  for (const id of ids) if (turn > (answers.get(id)?.turn ?? 0)) answers.set(id, { turn, actions: actionsOf?.(id) });
}

// Asks once for each read of an alert, and for all rows of a screen together. A slow answer does not hold up the caller.
export async function readStatuses(alerts: Alert[]): Promise<void> {
  const fresh = alerts.filter((alert) => !asked.has(alert));
  if (!fresh.length) return;
  const ids = batch?.ids ?? [];
  batch ??= { ids, done: send(ids) };
  for (const alert of fresh) {
    asked.add(alert);
    ids.push(alert.id);
  }
  await Promise.race([batch.done, new Promise((resolve) => setTimeout(resolve, PATIENCE_MS))]);
}

// Undefined until the server has been asked, and empty if it has not answered.
export function statusOf({ id }: Alert): string | undefined {
  const answer = answers.get(id);
  return answer && (answer.actions?.status ?? '');
}

export const canAcknowledge = ({ id }: Alert): boolean => answers.get(id)?.actions?.can('acknowledge') ?? true;
