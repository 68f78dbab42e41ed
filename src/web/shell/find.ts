// SPDX-License-Identifier: Apache-2.0
// What the palette finds besides actions: alerts, incidents, services and people.
import { AlertService, AlertState } from '$proto/alert_pb';
import { IncidentService } from '$proto/incident_pb';
import { client } from '../api/client';
import { numberOf, roomOf } from '../api/incident';
import { log } from '../api/live';
import { word } from '../api/words';
import { matches, PageCache } from '../forms/pages';
import { services, source, users, type Option, type Source } from '../forms/sources';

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
  const hits = page.alerts.map(({ id, state, latest, signal }) => ({
    label: `${id} ${(latest ?? signal)?.summary}`,
    kind: `${word(AlertState[state])} alert`,
    href: `/alerts/${numberOf(id)}`,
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
  const hits = query.length > 2 ? (await log.searchEvents({ query: `${query}*`, pageSize: 8 })).hits : [];
  return hits.flatMap(({ event, snippet }) =>
    event?.incidentId
      ? { label: `${event.incidentId}: ${snippet}`, kind: 'Timeline', href: roomOf(event.incidentId) }
      : [],
  );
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

const incidents = source(
  'incidents',
  (page) => client(IncidentService).listIncidents(page),
  (list) => list.incidents.map(({ id, title }) => ({ name: id, displayName: `${id} ${title}` })),
);

// Lists are cached while the palette is open.
export const finders = (): Finder[] => [
  byName(services, 'Service', (name) => `/services/${name}`),
  byName(users, 'Person', (name) => `/people/${name}`),
  byName(incidents, 'Incident', roomOf),
  findAlerts,
  findEvents,
];
