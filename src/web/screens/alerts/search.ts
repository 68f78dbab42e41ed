// SPDX-License-Identifier: Apache-2.0
// The alert list's filters, as URL parameters and as a request.
import { AlertCategory, AlertSeverity, AlertState, type Alert } from '$proto/alert_pb';
import { address, param, setParams } from '../../shell/router.svelte';
import { myTeams } from '../../shell/teams.svelte';
import { alerts } from './alerts';

const PAGE_SIZE = 25;
const PARAMS = ['q', 'state', 'team', 'service', 'severity', 'assignee', 'incident', 'merged'];
const read = (name: string) => param(name).value;

export const currentFilter = () => ({
  query: read('q').trim(),
  team: read('team'),
  teams: read('team') || read('service') || read('incident') || read('merged') ? [] : myTeams.filter, // a narrower choice wins
  service: read('service'),
  assignee: read('assignee'),
  incidentId: read('incident'),
  mergedInto: read('merged'),
  state: (Number(AlertState[read('state').toUpperCase() as keyof typeof AlertState]) || 0) as AlertState,
  severity: (Number(AlertSeverity[read('severity').toUpperCase() as keyof typeof AlertSeverity]) || 0) as AlertSeverity,
});
export type Filter = ReturnType<typeof currentFilter>;

export const isFiltered = () => PARAMS.some(read);
export const clearFilters = () => setParams(Object.fromEntries(PARAMS.map((name) => [name, ''])));

// The current URL with some parameters changed.
export function linkWith(changes: Record<string, string>) {
  const params = Object.entries({ ...Object.fromEntries(new URLSearchParams(address.search)), ...changes }).filter(
    ([, value]) => value,
  );
  return params.length ? `/alerts?${new URLSearchParams(params)}` : '/alerts';
}

// Reads enough rows for that many presses of "Show more", and the counts for the tabs.
export async function search(filter: Filter, pages: number) {
  const open = filter.state !== AlertState.RESOLVED,
    wanted = pages * PAGE_SIZE;
  const found = new Map<string, Alert>(); // an alert that changes its state can be on two pages
  const folded: Record<string, number> = {};
  let page,
    calls = 0;
  do {
    const pageToken: string = page?.nextPageToken ?? '';
    page = await alerts.listAlerts({
      ...filter,
      category: open ? AlertCategory.PROBLEMS : AlertCategory.UNSPECIFIED,
      open,
      count: open,
      problemsFirst: open,
      foldMerged: open,
      pageToken,
      pageSize: Math.min(wanted - found.size, 1000),
    });
    for (const [i, alert] of page.alerts.entries()) {
      found.set(alert.id, alert);
      folded[alert.id] = page.folded[i];
    }
  } while (page.nextPageToken && found.size < wanted && ++calls < pages);
  const { counts } = open
    ? page
    : await alerts.listAlerts({
        ...filter,
        category: AlertCategory.PROBLEMS,
        open: true,
        count: true,
        foldMerged: true,
        pageSize: 1,
      });
  // A request has no service, so "My teams" would hide it.
  const requests =
    open && counts?.otherCategory
      ? await alerts.listAlerts({
          ...filter,
          teams: [],
          category: AlertCategory.REQUESTS,
          open,
          problemsFirst: true,
          pageSize: 1000,
        })
      : undefined;
  return {
    list: [...found.values()],
    requests: requests?.alerts ?? [],
    folded,
    counts,
    more: !!page.nextPageToken,
    incomplete: page.incomplete,
  };
}
export type Results = Awaited<ReturnType<typeof search>>;
