// SPDX-License-Identifier: Apache-2.0
// The alert list's filters, as URL parameters and as a request.
import { AlertCategory, AlertSeverity, AlertState, WaitingFilter, type AlertCounts } from '$proto/alert_pb';
import { address, param, setParams } from '../../shell/router.svelte';
import { myTeams } from '../../shell/teams.svelte';
import { alerts } from './alerts';
import { shownCounts } from './counts';
import { alertsIn, rowsOf, type Row } from './folding';
import { readStatuses } from './statuses.svelte';

const PAGE_SIZE = 25;
const PARAMS = [
  'q',
  'state',
  'team',
  'service',
  'severity',
  'assignee',
  'incident',
  'merged',
  'behind',
  'same',
  'same-state',
];
const read = (name: string) => param(name).value;
const stateOf = (name: string) =>
  (Number(AlertState[name.toUpperCase() as keyof typeof AlertState]) || 0) as AlertState;

// A waiting alert is silenced or acknowledged, but those tabs leave it to its own.
const waitingOf = (tab: string): WaitingFilter =>
  tab === 'waiting'
    ? WaitingFilter.WAITING
    : tab === 'silenced' || tab === 'acknowledged'
      ? WaitingFilter.NOT_WAITING
      : WaitingFilter.UNSPECIFIED;

export const currentFilter = () => ({
  query: read('q').trim(),
  team: read('team'),
  teams: ['team', 'service', 'incident', 'merged', 'behind'].some(read) ? [] : myTeams.filter, // a narrower choice wins
  service: read('service'),
  assignee: read('assignee'),
  incidentId: read('incident'),
  mergedInto: read('merged'),
  behind: read('behind'),
  sameAs: read('same'),
  state: stateOf((read('same') && read('same-state')) || read('state')),
  waiting: waitingOf(read('state')),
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

const openList = (filter: Filter) => ({
  ...filter,
  category: AlertCategory.PROBLEMS,
  open: true,
  problemsFirst: true,
  foldMerged: true,
  fold: !filter.sameAs,
});

// The alerts that the list's rows stand for, on all pages. Symptoms that are only counted in their cause's row are not
// among them.
export const idsOf = async (filter: Filter) =>
  (await alerts.listAlerts({ ...openList(filter), allIds: true, pageSize: 1 })).alertIds;

export const idsOfRow = async (filter: Filter, { alert, identical }: Row) =>
  identical ? idsOf({ ...filter, sameAs: alert.id, state: alert.state }) : [alert.id];

function totalOf({ state, waiting }: Filter, counts?: AlertCounts): number {
  const shown = shownCounts(counts);
  if (!state) return waiting === WaitingFilter.WAITING ? shown.waiting : shown.open;
  const standing = AlertState[state].toLowerCase() as 'triggered' | 'acknowledged' | 'silenced';
  // The similar alerts of one row all wait, or none does.
  return waiting === WaitingFilter.NOT_WAITING ? shown[standing] : (counts?.[standing] ?? 0);
}

// Reads enough rows for that many presses of "Show more", and the counts for the tabs.
export async function search(filter: Filter, pages: number) {
  const open = filter.state !== AlertState.RESOLVED,
    wanted = pages * PAGE_SIZE;
  const found = new Map<string, Row>(); // an alert that changes its state can be on two pages
  const folded: Record<string, number> = {};
  let page,
    calls = 0;
  do {
    const pageToken: string = page?.nextPageToken ?? '';
    page = await alerts.listAlerts({
      ...(open ? openList(filter) : filter),
      count: open,
      pageToken,
      pageSize: Math.min(wanted - found.size, 1000),
    });
    for (const [i, row] of rowsOf(page).entries()) {
      found.set(row.alert.id, row);
      folded[row.alert.id] = page.folded[i];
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
    open && counts?.otherCategory && !filter.sameAs && !filter.behind
      ? await alerts.listAlerts({
          ...filter,
          teams: [],
          category: AlertCategory.REQUESTS,
          open,
          problemsFirst: true,
          pageSize: 1000,
        })
      : undefined;
  const rows = [...found.values()];
  await readStatuses([...rows.map(({ alert }) => alert), ...(requests?.alerts ?? [])]);
  const total = open ? totalOf(filter, counts) : 0;
  let selectable = page.nextPageToken ? total : alertsIn(rows);
  // The total includes symptoms, and causes come first.
  if (open && page.nextPageToken && rows.at(0)?.alert.symptoms) selectable = (await idsOf(filter)).length;
  return {
    rows,
    total,
    selectable,
    problems: page.problems || total,
    requests: requests?.alerts ?? [],
    folded,
    counts,
    more: !!page.nextPageToken,
    incomplete: page.incomplete,
  };
}
export type Results = Awaited<ReturnType<typeof search>>;
