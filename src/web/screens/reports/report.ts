// SPDX-License-Identifier: Apache-2.0
// Reads and exports the report of a period.
import type { Duration, Timestamp } from '@bufbuild/protobuf/wkt';
import type { Incident } from '$proto/incident_pb';
import { PagerFiguresSchema, ReportService, type GetPagerReportResponse } from '$proto/report_pb';
import { client, reasonOf } from '../../api/client';
import { incidents } from '../../api/cluster';
import { DAY, moment, wire, zone } from '../../api/time';
import { download } from '../../api/words';

export const WEEK = 7 * DAY;
const TREND_WEEKS = 8;

// "7 Dec" for the week "2026-12-07".
export const weekLabel = (monday: string) =>
  new Date(monday).toLocaleDateString('en-GB', { day: 'numeric', month: 'short', timeZone: 'UTC' });

// The server may not know the browser's name for its zone. The response then names the zone that was used.
async function getReport(request: {
  weeks: number;
  team?: string;
  teams?: string[];
  noisiest?: number;
  pageToken?: string;
  endsAt?: Pick<Timestamp, 'seconds' | 'nanos'>;
}) {
  const reports = client(ReportService);
  try {
    return await reports.getPagerReport({ ...request, timeZone: zone.value });
  } catch (error) {
    if (reasonOf(error) !== 'UNKNOWN_TIME_ZONE') throw error;
    return reports.getPagerReport(request);
  }
}

async function incidentsBetween(from: number, until: number) {
  const found: Incident[] = [];
  let pageToken = '';
  do {
    const page = await incidents.listIncidents({ pageToken });
    found.push(...page.incidents);
    pageToken = page.nextPageToken;
  } while (pageToken && moment(found.at(-1)?.declaredAt) >= from);
  return found.filter(({ declaredAt }) => from <= moment(declaredAt) && moment(declaredAt) < until);
}

type Scope = { team?: string; teams?: string[] };

// lastMonday names the period's last week; empty means this week. Charts get at least TREND_WEEKS.
export async function readReport(weeks: number, scope: Scope, lastMonday: string) {
  const last = Date.parse(lastMonday);
  const following = last ? await getReport({ weeks: 1, endsAt: wire(last + WEEK + 3 * DAY) }) : undefined;
  const endsAt = following && Date.parse(following.weeks[0].name) > last ? following.startsAt : undefined;
  const report = await getReport({ weeks, ...scope, endsAt, noisiest: 10 });
  const trend = weeks < TREND_WEEKS ? await getReport({ weeks: TREND_WEEKS, ...scope, endsAt }) : report;
  return {
    report,
    trend,
    past: !!endsAt,
    incidents: await incidentsBetween(moment(report.startsAt), moment(endsAt) || Infinity),
  };
}

// Adds the rows of the report's later pages. The page token names the period's end.
export async function withAllRows(report: GetPagerReportResponse, scope: Scope) {
  let whole = report;
  while (whole.nextPageToken) {
    const page = await getReport({ weeks: report.weeks.length, ...scope, pageToken: whole.nextPageToken });
    whole = {
      ...page,
      teams: whole.teams.concat(page.teams),
      services: whole.services.concat(page.services),
      people: whole.people.concat(page.people),
    };
  }
  return whole;
}

// The columns of `watchfire report pager --csv`. Texts are names and zones, which need no quotes.
export function exportCsv({ total, weeks, teams, services, people }: GetPagerReportResponse) {
  const fields = PagerFiguresSchema.fields.filter(({ fieldKind }) => fieldKind !== 'list');
  const cell = (value: unknown) => {
    if (typeof value === 'string') return value.replace(/^[=+@-]/, "'$&"); // not a formula
    return typeof value === 'object' ? (value as Duration).seconds : typeof value === 'boolean' ? +value : value;
  };
  const rows = Object.entries({ week: weeks, team: teams, service: services, person: people, total: [total!] }).flatMap(
    ([by, group]) =>
      group.map((figures) => [by, ...fields.map(({ localName }) => cell(figures[localName as keyof typeof figures]))]),
  );
  download(
    `pages-${weeks[0].name}.csv`,
    'text/csv',
    [['by', ...fields.map(({ name }) => name)], ...rows].map((row) => `${row.join(',')}\n`).join(''),
  );
}
