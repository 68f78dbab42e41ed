// SPDX-License-Identifier: Apache-2.0
// The dialog that resolves an incident, with its alerts, its last status post and its open tasks, in one request.
import { Code, ConnectError } from '@connectrpc/connect';
import { IncidentState, type Incident } from '$proto/incident_pb';
import { StatusService } from '$proto/status_pb';
import { client, reasonOf } from '../../api/client';
import { incidents } from '../../api/cluster';
import { fromField, wire, zoneName } from '../../api/time';
import type { Questionnaire } from '../../parts/Questions.svelte';
import { asCommander } from './command';

// What is done together with the resolution.
export interface Parts {
  alertIds: string[];
  taskNumbers: number[]; // that get a due date
  statusBody: string;
}

const IDS_MAX = 1000; // of ResolveIncidentRequest

// The server's refusal would offer an override, which this dialog does not have.
async function checkWording(body: string): Promise<void> {
  const finding = (await client(StatusService).checkStatusDraft({ body })).findings.at(0);
  if (finding)
    throw new ConnectError(
      `Change “${finding.text}” in the text for customers. ${finding.advice}`,
      Code.InvalidArgument,
    );
}

function explainUpgrade(error: unknown): never {
  if (reasonOf(error) !== 'UPGRADE_PENDING' && ConnectError.from(error).code !== Code.Unimplemented) throw error;
  throw new ConnectError(
    'The servers are being upgraded, and can only resolve the incident by itself. Untick the options, and do those steps afterwards.',
    Code.FailedPrecondition,
  );
}

// isPublic: the incident has an open entry on the status page.
export function resolve(incident: Incident, isPublic: boolean): Questionnaire {
  const parts: Parts = { alertIds: [], taskNumbers: [], statusBody: '' };
  const onchange = (change: Partial<Parts>): void => void Object.assign(parts, change);
  let resolved = false;
  return {
    title: `${incident.id}: Resolve`,
    verb: 'Resolve',
    fields: [
      { label: 'Reason', optional: true },
      {
        label: `If it ended earlier, when (${zoneName()})`,
        type: incident.drill ? 'hidden' : 'datetime-local',
        optional: true,
      },
    ],
    extra: { load: () => import('./Resolving.svelte'), props: () => ({ incident, isPublic, onchange }) },
    planned: () => ({ incidentId: incident.id }),
    async submit(reason, end) {
      const { alertIds, taskNumbers, statusBody } = parts,
        request = { ...asCommander(incident), from: incident.state, reason };
      if (resolved) return;
      if (!alertIds.length && !taskNumbers.length && !statusBody && !end)
        return incidents.changeIncidentState({ ...request, to: IncidentState.RESOLVED });
      if (statusBody) await checkWording(statusBody);
      const { alertFailures } = await incidents
        .resolveIncident({
          ...request,
          endedAt: end ? wire(fromField(end)) : undefined,
          resolveAlerts: alertIds.length > 0,
          alertIds: alertIds.length <= IDS_MAX ? alertIds : [],
          statusBody,
          setDueDates: taskNumbers.length > 0,
          taskNumbers,
        })
        .catch(explainUpgrade);
      resolved = true;
      if (alertFailures.length)
        throw new ConnectError(
          `${incident.id} is resolved, but ${alertFailures.map(({ alertId }) => alertId).join(', ')} could not be resolved: ${alertFailures[0].message}`,
          Code.PermissionDenied,
        );
    },
  };
}
