// SPDX-License-Identifier: Apache-2.0
// What the palette finds besides actions: alerts, incidents, and every kind of resource by its name.
import { AlertService, AlertState } from '$proto/alert_pb';
import { IncidentService } from '$proto/incident_pb';
import { listMethods } from '$proto/kind_lists';
import { nouns } from '$proto/kind_nouns';
import type { ResourceKind } from '$proto/kind_paths';
import { ServiceService } from '$proto/service_pb';
import { shownId } from '../api/alert';
import { client } from '../api/client';
import { numberOf, roomOf } from '../api/incident';
import { log } from '../api/live';
import { headlineOf } from '../api/triggered';
import { word } from '../api/words';
import { matches, PageCache } from '../forms/pages';
import { kindPath } from '../forms/resource';
import { searchedSource, source, users, type Option, type Source } from '../forms/sources';
import type { Kind } from './names.svelte';
import { me } from './who.svelte';

export interface Hit {
  label: string;
  kind: string;
  href: string;
}
type Finder = (query: string) => Promise<Hit[]>;

const SHOWN = 5;

async function findAlerts(query: string) {
  const { listAlerts } = client(AlertService);
  let page = await listAlerts({ query, open: true, problemsFirst: true, pageSize: SHOWN }),
    tab = '';
  if (!page.alerts.length) {
    page = await listAlerts({ query, state: AlertState.RESOLVED, pageSize: SHOWN });
    tab = '&state=resolved';
  }
  const hits = page.alerts.map((alert) => ({
    label: `${shownId(alert)} ${headlineOf(alert)}`.trim(),
    kind: `${word(AlertState[alert.state])} alert`,
    href: `/alerts/${numberOf(alert.id)}`,
  }));
  return page.nextPageToken
    ? [
        ...hits,
        {
          label: `All alerts that match "${query}"`,
          kind: 'Search',
          href: `/alerts?q=${encodeURIComponent(query)}${tab}`,
        },
      ]
    : hits;
}

async function findEvents(query: string) {
  if (query.length <= 2) return [];
  const { hits, incomplete } = await log.searchEvents({ query: `${query}*`, pageSize: 8 });
  const found = hits.flatMap(({ event, snippet }) =>
    event?.incidentId
      ? { label: `${event.incidentId}: ${snippet}`, kind: 'Timeline', href: roomOf(event.incidentId) }
      : [],
  );
  const label = 'Older timeline entries may be missing. Search again in a moment';
  return incomplete ? [...found, { label, kind: 'Search', href: location.pathname + location.search }] : found;
}

function byName({ page }: Source, kind: string, href: (name: string) => string): Finder {
  const cache = new PageCache<Option>(page);
  let previous: Promise<unknown> = Promise.resolve(); // the cache loads one page at a time
  return async (query) => {
    const found = previous.then(() =>
      cache.find(({ name, displayName }) => matches(`${name} ${displayName}`, query), SHOWN, { search: query }),
    );
    previous = found.catch(() => {});
    return (await found).items.map(({ name, displayName }) => ({ label: displayName || name, kind, href: href(name) }));
  };
}

// The import screen's title does not name the pagers.
const findPagers = async (query: string) =>
  ['Opsgenie', 'PagerDuty', 'Grafana OnCall']
    .filter((pager) => me.admin && query.length > 3 && matches(pager, query))
    .map((pager) => ({ label: `Import from ${pager}`, kind: 'Settings', href: '/settings/import' }));

const incidents = source(
  'incidents',
  (page) => client(IncidentService).listIncidents(page),
  (list) => list.incidents.map(({ id, title }) => ({ name: id, displayName: `${id} ${title}` })),
);

type List = (request: object) => Promise<{ nextPageToken: string } & Record<string, unknown>>;

function resourcesOf(kind: ResourceKind): [Kind, label: string, Source] {
  const { parent, localName, input, output } = listMethods[kind];
  const list = (client(parent) as unknown as Record<string, List>)[localName];
  const label = kind === 'webhook' ? 'Outgoing webhook' : word(nouns[kind].toUpperCase());
  return [
    kind,
    label,
    source('', list, (page) => page[output.fields[0].localName] as Option[], 'search' in input.field),
  ];
}

const integrations = searchedSource('', client(ServiceService).listRoutingKeys, (list) =>
  list.keys.map(({ id, name }) => ({ name: id, displayName: name })),
);
const otherKinds = (Object.keys(listMethods) as ResourceKind[]).filter(
  (kind) => !['service', 'schedule'].includes(kind),
);
const resources: [Kind, label: string, Source][] = [
  resourcesOf('service'),
  ['user', 'Person', users],
  resourcesOf('schedule'),
  ...otherKinds.map(resourcesOf),
  ['integration', 'Integration', integrations],
];

// Lists are cached while the palette is open.
export const finders = (): Finder[] => [
  findPagers,
  ...resources.map(([kind, label, list]) => byName(list, label, (name) => kindPath(kind, name))),
  byName(incidents, 'Incident', roomOf),
  findAlerts,
  findEvents,
];
