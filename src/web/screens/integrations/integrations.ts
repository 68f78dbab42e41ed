// SPDX-License-Identifier: Apache-2.0
// What the integration screens share.
import type { Timestamp } from '@bufbuild/protobuf/wkt';
import type { Event } from '$proto/log_pb';
import type { IntegrationType, RoutingKey } from '$proto/service_pb';
import { query } from '../../api/live';
import { age, clock, DAY, moment } from '../../api/time';
import { PAGE_SIZE } from '../../forms/pages';
import type { Cell, Column } from '../../forms/resource';
import { mayChange, type Owned } from '../../shell/teams.svelte';
import { services } from '../services/stages';

export const REFRESH_MS = 3000; // requests from monitoring tools cause no event
export const concernsKeys = ({ what }: Event) => what.case === 'access' || what.case === 'config';

// Carries a new key from the form to its page, which shows it once.
export const newSecrets = new Map<string, string>();

let types: IntegrationType[] | undefined;
export const loadTypes = async () =>
  (types ??= (await services.listIntegrationTypes({ baseUrl: location.origin })).types);
// The base of URLs that other systems call. The generic integration's URL begins with it.
export const publicBase = () =>
  query(
    async () => (await loadTypes()).at(-1)?.url.replace(/\/hooks\/.*/, ''),
    () => false,
  );
// Requires loadTypes(). The last type is the generic one.
export const typeOf = (key: RoutingKey) => types!.find(({ id }) => id === key.type) ?? types!.at(-1)!;

const owners = new Map<string, Owned>(); // by service
// Requires getKey().
export const mayEditKey = (key: RoutingKey) => mayChange(owners.get(key.service));

export async function getKey(id: string) {
  const [{ key }] = await Promise.all([services.getRoutingKey({ id }), loadTypes()]);
  const { service } = await services.getService({ name: key!.service });
  owners.set(service!.name, service!);
  return key!;
}

export async function listKeys(pageToken: string, search = '') {
  const [page] = await Promise.all([services.listRoutingKeys({ search, pageToken, pageSize: PAGE_SIZE }), loadTypes()]);
  return { items: page.keys, next: page.nextPageToken, searchable: true };
}

export const ago = (at?: Timestamp) => (at ? age(clock() - moment(at)) : 'Never');

export function statusOf({ lastUsedAt, lastRejection }: RoutingKey): Cell {
  // A rejected request can also count as a use, and the two times come from different nodes' clocks.
  if (lastRejection && moment(lastRejection.at) + 1000 > moment(lastUsedAt))
    return { text: 'Request rejected', tone: 'fire' };
  if (!lastUsedAt) return { text: 'Waiting for first event', tone: 'dim' };
  return clock() - moment(lastUsedAt) > 14 * DAY
    ? { text: 'No recent events', tone: 'warn' }
    : { text: 'Receiving events', tone: 'ok' };
}

export const keyColumns: Column<RoutingKey>[] = [
  { label: 'Status', cell: statusOf },
  { label: 'Type', cell: (key) => (key.type ? typeOf(key).label : '') },
  { label: 'Last event', cell: (key) => ago(key.lastUsedAt) },
  {
    label: 'Last rejected request',
    cell: ({ lastRejection: last }) => (last ? { text: ago(last.at), note: last.message } : ''),
  },
];
