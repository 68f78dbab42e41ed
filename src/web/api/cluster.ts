// SPDX-License-Identifier: Apache-2.0
// What every screen needs: who is here, everybody's name, and the open incidents.
import { IncidentService } from '$proto/incident_pb';
import { UserService } from '$proto/user_pb';
import { all, client } from './client';
import { query } from './live';
import { changes, changesRoles } from './words';

export const incidents = client(IncidentService);

// A vital changes without an event.
export const overview = query(
  () => incidents.getOverview({}),
  ({ incidentId, what }) => (incidentId ? what.case !== 'note' && what.case !== 'pager' : ['access', 'probe', 'config'].includes(what.case!)),
  15_000);

// Resolves once the cluster has said who is logged in.
export const callerName = new Promise<string>((resolve) => overview.subscribe(({ data }) => data && resolve(data.caller?.name ?? '')));

export const users = query(
  async () => {
    const list = await all((pageToken) => client(UserService).listUsers({ pageToken, pageSize: 1000 }), (page) => page.users);
    return new Map(list.map((user) => [user.name, user]));
  },
  (event) => changesRoles(event) || changes('user')(event), 0, ({ size }) => size);
