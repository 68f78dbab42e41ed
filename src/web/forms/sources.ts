// SPDX-License-Identifier: Apache-2.0
// What a reference field can point to.
import { ActorKind } from '$proto/common_pb';
import { PolicyService } from '$proto/policy_pb';
import { ScheduleService } from '$proto/schedule_pb';
import { ServiceService } from '$proto/service_pb';
import { TeamService } from '$proto/team_pb';
import { UserService } from '$proto/user_pb';
import { client } from '../api/client';
import { resourceName, type Kind } from '../shell/names.svelte';
import { nameOf } from '../shell/who.svelte';
import { PAGE_SIZE, type FetchPage } from './pages';

export interface Option {
  name: string; // the stored value
  displayName?: string;
  note?: string; // shown beside the option
}

export interface Source {
  plural: string; // "people"
  page: FetchPage<Option>;
  label?: (name: string) => string;
}

export function source<R extends { nextPageToken: string }>(
  plural: string,
  list: (request: { pageToken: string; pageSize: number; search: string }) => Promise<R>,
  items: (response: R) => Option[],
  searchable = false,
): Source {
  async function page(pageToken: string, search = '') {
    const response = await list({ pageToken, pageSize: PAGE_SIZE, search });
    return { items: items(response), next: response.nextPageToken, searchable };
  }
  return { plural, page };
}

// For list methods that have the field `search`.
export const searchedSource: typeof source = (plural, list, items) => source(plural, list, items, true);

export const users: Source = {
  ...searchedSource(
    'people',
    (page) => client(UserService).listUsers({ ...page, kind: ActorKind.USER }),
    (list) => list.users,
  ),
  label: nameOf,
};

// Shows the chosen values of a source by their display names.
export const named = (kind: Kind, options: Source): Source => ({ ...options, label: (id) => resourceName(kind, id) });

export const teams = named(
  'team',
  searchedSource('teams', client(TeamService).listTeams, (list) => list.teams),
);
export const services = named(
  'service',
  searchedSource('services', client(ServiceService).listServices, (list) => list.services),
);
export const policies = named(
  'policy',
  searchedSource('escalation policies', client(PolicyService).listPolicies, (list) => list.policies),
);
export const schedules = named(
  'schedule',
  searchedSource('schedules', client(ScheduleService).listSchedules, (list) => list.schedules),
);
