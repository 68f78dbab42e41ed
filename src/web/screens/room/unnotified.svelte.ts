// SPDX-License-Identifier: Apache-2.0
// The task whose assignee could not be notified of the viewer's last change. <Tasks> says so.
import type { Task } from '$proto/incident_pb';
import { roomOf } from '../../api/incident';
import { go } from '../../shell/router.svelte';

export const unnotified = $state<{ incidentId: string; task?: Task }>({ incidentId: '' });

// Takes the response of AddTask or UpdateTask.
export const noteAssignment =
  (incidentId: string) =>
  ({ task, assigneeNotNotified }: { task?: Task; assigneeNotNotified: boolean }) => {
    Object.assign(unnotified, { incidentId, task: assigneeNotNotified ? task : undefined });
    if (assigneeNotNotified) go(`${roomOf(incidentId)}?tab=tasks`);
  };
