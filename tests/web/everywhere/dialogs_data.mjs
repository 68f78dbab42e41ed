// SPDX-License-Identifier: Apache-2.0
// What dialogs.mjs adds to populate(), because many buttons appear only beside a thing in a certain state.
import { DAY, HOUR } from '../setups.mjs';

// Returns the paths of further screens with other buttons than their route's example.
export async function addData(server) {
  const call = (method, request) => server.call('ricardo', method, request);
  const at = (ms) => new Date(Date.now() + ms).toISOString();
  const incidentId = 'INC-2';
  await call('ScheduleService/CreateOverride', {
    override: { schedule: 'runtime', user: 'chris', startsAt: at(2 * DAY), endsAt: at(2 * DAY + HOUR) },
  });
  await call('ScheduleService/RequestTimeOff', { user: 'ricardo', startsAt: at(20 * DAY), endsAt: at(21 * DAY) });
  await call('ContactService/CreateContact', { contact: { channel: 'CHANNEL_NTFY', address: 'ricardo-pages' } });
  await server.cli('ricardo', 'token', 'create', 'deploys');
  await call('AccessService/GrantRole', { name: 'leaver', role: 'ROLE_RESPONDER' });
  await call('AccessService/RevokeRole', { name: 'leaver', successor: 'ricardo' });
  await call('MaintenanceService/CreateMaintenance', {
    maintenance: { name: 'running', displayName: 'Running', services: ['cron', 'dashboard'], endsAt: at(DAY) },
  });
  await call('StatusService/PostStatus', {
    incidentId,
    kind: 'STATUS_KIND_ISSUE',
    body: 'Logins fail.',
    componentGroups: ['Production'],
  });
  for (const service of ['postgres', 'logplex', 'router'])
    await call('AlertService/TriggerAlert', {
      service,
      signal: { summary: `${service} is slow`, labels: [{ name: 'region', value: 'fra' }] },
    });
  return ['/services/cron', '/services/router', '/maintenance/running', '/people/ricardo'];
}
