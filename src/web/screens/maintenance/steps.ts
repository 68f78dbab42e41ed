// SPDX-License-Identifier: Apache-2.0
// The writes that schedule maintenance: one for each silenced service, and one for the announcement.
import { timestampFromMs } from '@bufbuild/protobuf/wkt';
import { Role } from '$proto/common_pb';
import { MaintenanceService, type Maintenance } from '$proto/maintenance_pb';
import { ServiceService } from '$proto/service_pb';
import { SilenceService } from '$proto/silence_pb';
import { client } from '../../api/client';
import { clock } from '../../api/time';
import type { Call } from '../../api/writes';
import { me, people } from '../../shell/who.svelte';

export interface Step {
  service?: string; // absent for the announcement
  call: Call;
  send: () => Promise<unknown>;
}

export const mayAnnounce = (): boolean =>
  me.admin || people().some(({ name, role }) => name === me.name && role === Role.COMMANDER);

// A service's own window suppresses only new alerts. Without a period, the step ends the window.
export function windowStep(service: string, period?: Maintenance): Step {
  const request = {
    service: { name: service, maintenanceStartsAt: period?.startsAt, maintenanceEndsAt: period?.endsAt },
    updateMask: { paths: ['maintenance_starts_at', 'maintenance_ends_at'] },
  };
  return {
    service,
    call: [ServiceService.method.updateService, request],
    send: () => client(ServiceService).updateService(request),
  };
}

// A silence also suppresses open alerts, and can repeat.
export function silenceStep(service: string, name: string, maintenance: Maintenance): Step {
  const { displayName, startsAt, endsAt, monthly, hours, timeZone } = maintenance;
  const request = {
    silence: { name, service, displayName: displayName || 'Maintenance', startsAt, endsAt, monthly, hours, timeZone },
  };
  return {
    service,
    call: [SilenceService.method.createSilence, request],
    send: () => client(SilenceService).createSilence(request),
  };
}

export function announceStep(maintenance: Maintenance): Step {
  const startsAt = maintenance.startsAt ?? (maintenance.monthly ? undefined : timestampFromMs(clock()));
  const request = { maintenance: { ...maintenance, startsAt } };
  return {
    call: [MaintenanceService.method.createMaintenance, request],
    send: () => client(MaintenanceService).createMaintenance(request),
  };
}
