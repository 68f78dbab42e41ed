// SPDX-License-Identifier: Apache-2.0
// The periods, rules and figures of the on-call hours report.
import type { Duration } from '@bufbuild/protobuf/wkt';
import type { GetOnCallHoursResponse, HoursRules, PersonHours } from '$proto/hours_pb';
import { ReportService } from '$proto/report_pb';
import { client } from '../../api/client';
import { keep, recall } from '../../api/store';
import { clock, HOUR, isoDate, span } from '../../api/time';
import { download, list } from '../../api/words';
import { addDays, dayLabel, type Preset } from '../../charts/period';
import { param } from '../../shell/router.svelte';
import { month, REPORT_MS } from '../reports/report';

export const reports = client(ReportService);

export interface Selection {
  startDate: string;
  endDate: string;
  teams: string[];
  schedules: string[];
  rules: Omit<HoursRules, '$typeName' | '$unknown'>;
}

// The last complete period of so many months, counted from January.
function lastMonths(months: number) {
  const today = isoDate(clock()),
    into = (+today.slice(5, 7) - 1) % months;
  return { from: month(today, -into - months).from, until: month(today, -into).from };
}

export const PRESETS: Preset[] = [
  { id: 'month', label: 'This month', period: () => month(isoDate(clock()), 0) },
  { id: 'last-month', label: 'Last month', period: () => lastMonths(1) },
  { id: 'last-quarter', label: 'Last quarter', period: () => lastMonths(3) },
  { id: 'last-year', label: 'Last year', period: () => lastMonths(12) },
];

// The rules are in the URL, as "22:00,07:00,67,Europe/Berlin". The browser remembers the last ones that were saved.
const RULES_KEY = 'hours rules';

export function chosenRules(): Selection['rules'] {
  const text = param('rules').value || recall(RULES_KEY, '');
  const [nightStarts = '', nightEnds = '', days = '', timeZone = ''] = list(text);
  return { nightStarts, nightEnds, weekend: [...days].map(Number), timeZone };
}

export function saveRules({ nightStarts, nightEnds, weekend, timeZone }: Selection['rules']) {
  const text = [nightStarts, nightEnds, weekend.join(''), timeZone].join();
  keep(RULES_KEY, text);
  param('rules').value = text;
}

export const readHours = (selection: Selection, csv = false) =>
  reports.getOnCallHours({ ...selection, csv }, { timeoutMs: REPORT_MS });

// Excel needs the byte order mark to read names as UTF-8.
export async function exportHours(selection: Selection) {
  const { csv, startDate, endDate } = await readHours(selection, true);
  download(`on-call-hours-${startDate}-to-${endDate}.csv`, 'text/csv', `\ufeff${csv}`);
}

export const KINDS = ['weekday', 'night', 'weekend', 'holiday'] as const;
export const hoursOf = (time?: Duration) => span(time) / HOUR;
export const number = (value: number) => value.toLocaleString('en-GB', { maximumFractionDigits: 2 });

export type Figure = (typeof KINDS)[number] | 'total' | 'interruptions' | 'wakeUps';
export function figureOf(person: PersonHours, figure: Figure) {
  const value = person[figure];
  return typeof value === 'number' ? value : hoursOf(value);
}

// "24 Dec to 26 Dec, 31 Dec"
export function holidaysText({ holidays }: GetOnCallHoursResponse) {
  const runs: string[][] = [];
  for (const { date } of holidays) {
    const run = runs.at(-1);
    if (run && addDays(run.at(-1)!, 1) === date) run[1] = date;
    else runs.push([date]);
  }
  return runs.map((run) => run.map((date) => dayLabel(date)).join(' to ')).join(', ');
}

// "Berlin time" for "Europe/Berlin".
export const timeIn = (timeZone: string) =>
  timeZone === 'UTC' ? timeZone : `${timeZone.split('/').at(-1)!.replaceAll('_', ' ')} time`;
