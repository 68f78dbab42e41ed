// SPDX-License-Identifier: Apache-2.0
// The period of a screen's charts. It is kept in the URL: as a preset in `range`, or as the days `from` and `to`.
import { DAY, fromField, isoDate } from '../api/time';
import { param } from '../shell/router.svelte';

export interface Period {
  from: number;
  until: number; // exclusive
}

export interface Preset {
  id: string;
  label: string;
  period: () => Period;
}

// These take and return dates such as "2026-12-24".
export const addDays = (date: string, days: number) =>
  new Date(Date.parse(date) + days * DAY).toISOString().slice(0, 10);
// "24 Dec", or "Thu 24 Dec 2026".
export const dayLabel = (date: string, long = false) =>
  new Date(date)
    .toLocaleDateString('en-GB', {
      day: 'numeric',
      month: 'short',
      timeZone: 'UTC',
      ...(long && { weekday: 'short', year: 'numeric' }),
    })
    .replace(',', '');

// From the first day to the last, both included, in the reader's zone.
export const days = (first: string, last: string): Period => ({
  from: fromField(first),
  until: fromField(addDays(last, 1)),
});
export const datesOf = ({ from, until }: Period) => ({ from: isoDate(from), to: isoDate(until - 1) });

// "Thu 24 Dec 2026 to Sun 27 Dec 2026", or one day.
export const periodLabel = (period: Period) =>
  [...new Set(Object.values(datesOf(period)))].map((date) => dayLabel(date, true)).join(' to ');

const isDate = (text: string) => /^2\d{3}-\d\d-\d\d$/.test(text) && fromField(text) > 0;

// The period that the URL names, and the id of its preset, which is empty for dates.
export function chosenPeriod(presets: Preset[], fallback: string) {
  const [from, to] = [param('from').value, param('to').value].sort();
  if (isDate(from) && isDate(to)) return { ...days(from, to), preset: '' };
  const named = (wanted: string) => presets.find(({ id }) => id === wanted);
  const preset = named(param('range').value) ?? named(fallback) ?? presets[0];
  return { ...preset.period(), preset: preset.id };
}
