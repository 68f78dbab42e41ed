// SPDX-License-Identifier: Apache-2.0
import { ActionState, type Action } from '$proto/postmortem_pb';
import type { Cell } from '../../forms/resource';

export function actionStatus({ state, overdue }: Action): Cell {
  if (state === ActionState.OPEN) return overdue ? { text: 'Overdue', tone: 'fire' } : { text: 'Open', tone: 'you' };
  return state === ActionState.DONE ? { text: 'Done', tone: 'ok' } : { text: 'Dropped', tone: 'dim' };
}
