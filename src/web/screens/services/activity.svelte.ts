// SPDX-License-Identifier: Apache-2.0
// The open alerts, on-call people and paging status in the list of services. They are read only for the rows that are shown.
import type { Service, ServiceActivity } from '$proto/service_pb';
import { fromStore } from 'svelte/store';
import { readAllActions, type Actions } from '../../api/actions';
import { query } from '../../api/live';
import { local, MINUTE, moment } from '../../api/time';
import { isolate } from '../../api/words';
import type { Api, Cell } from '../../forms/resource';
import { onCallName } from '../../shell/who.svelte';
import { shownCounts, STANDINGS } from '../alerts/counts';
import { STATUSES, statusOf } from './paging';
import { services } from './stages';

const BATCH = 1000, // the API's limit
  PEOPLE_SHOWN = 2;
const wanted: Record<string, 'new' | 'read' | undefined> = Object.create(null);

type Row = ServiceActivity & { allowed: Actions };

const activities = query(
  async () => {
    await Promise.resolve(); // the other rows join the batch
    const names = Object.keys(wanted),
      found: Record<string, Row | undefined> = Object.create(null);
    for (const name of names) wanted[name] = 'read';
    while (names.length) {
      const batch = names.splice(0, BATCH);
      const [{ activities }, allowed] = await Promise.all([
        services.getServiceActivity({ excludeTests: true, services: batch }),
        readAllActions('service', batch, ['edit']),
      ]);
      for (const one of activities) found[one.service] = { ...one, allowed: allowed(one.service) };
    }
    return found;
  },
  ({ what }) => what.case === 'pager' || what.case === 'config',
  MINUTE,
);
const answer = fromStore(activities);

// Undefined until it has arrived. A search reads the cells of rows that it does not show, and gets nothing.
function activityOf({ name }: Service) {
  if (!$effect.tracking()) return;
  if (!wanted[name]) {
    wanted[name] = 'new';
    setTimeout(() => wanted[name] === 'new' && activities.reload());
  }
  return answer.current.data?.[name];
}

export function alertsCell(service: Service): Cell | string {
  const activity = activityOf(service);
  if (!activity) return '';
  const open = shownCounts(activity);
  const [first, ...rest] = STANDINGS.filter((standing) => open[standing]).map(
    (standing) => `${open[standing]} ${standing}`,
  );
  if (!first) return 'None';
  return {
    text: first,
    note: rest.join(', '),
    tone: open.triggered ? 'fire' : open.acknowledged || open.waiting ? 'warn' : 'dim',
  };
}

export function onCallCell(service: Service): Cell | string {
  const activity = activityOf(service);
  if (!activity || !service.policy) return '';
  const { onCall, unreachable } = activity,
    others = onCall.length - PEOPLE_SHOWN;
  if (!onCall.length) return { text: 'Nobody on call', tone: 'fire' };
  const names =
    onCall.slice(0, PEOPLE_SHOWN).map(onCallName).map(isolate).join(', ') + (others > 0 ? ` and ${others} more` : '');
  return unreachable ? { text: 'Cannot be paged', tone: 'fire', note: names } : names;
}

// Whether a new alert of the service would page.
export function pagingCell(service: Service): Cell | string {
  const activity = activityOf(service),
    status = statusOf(service, activity?.allowed),
    cell = STATUSES[status],
    until = ['maintenance', 'silenced'].includes(status) ? activity?.hold?.endsAt : undefined;
  return cell ? { ...cell, note: until && `Until ${local(moment(until))}` } : '';
}

// Lists the services with open alerts first, also if their names would put them on a later page.
export function alertingFirst(api: Api<Service>): Api<Service> {
  let leading: Service[] = [];
  async function list(...[token, search, filter]: Parameters<typeof api.list>) {
    if (search) return api.list(token, search, filter);
    const [page, first] = await Promise.all([
      api.list(token, search, filter),
      token ? undefined : services.getServiceActivity({ excludeTests: true, alerting: true, ...filter }),
    ]);
    leading = first?.alerting ?? leading;
    const rest = page.items.filter(({ name }) => !leading.some((service) => service.name === name));
    return { ...page, items: first ? [...leading, ...rest] : rest };
  }
  return { ...api, list };
}
