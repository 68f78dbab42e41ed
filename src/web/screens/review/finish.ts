// SPDX-License-Identifier: Apache-2.0
// Closes or reopens a piece of work, whether or not it has a due date.
import { ActionState, PostmortemService, type Action } from '$proto/postmortem_pb';
import { client, revisionOf } from '../../api/client';
import { incidents } from '../../api/cluster';

export function setDone(action: Action, done: boolean): Promise<unknown> {
  const { incidentId, number, taskNumber } = action,
    readSeq = revisionOf(action);
  return number
    ? client(PostmortemService).updateAction({
        incidentId,
        readSeq,
        action: { number, state: done ? ActionState.DONE : ActionState.OPEN },
        updateMask: { paths: ['state'] },
      })
    : incidents.updateTask({
        incidentId,
        readSeq,
        task: { number: taskNumber, closed: done },
        updateMask: { paths: ['closed'] },
      });
}
