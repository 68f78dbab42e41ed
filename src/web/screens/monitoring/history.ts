// SPDX-License-Identifier: Apache-2.0
// Turns a probe's hourly or daily statistics into chart series, one per region.
import type { GetProbeResponse } from '$proto/probe_pb';
import { clock, DAY, HOUR, local, localDate, moment, timeOfDay, utcDate } from '../../api/time';
import type { Period, Preset } from '../../charts/period';

// How long statistics are kept.
export const HOURS_KEPT = 168,
  DAYS_KEPT = 90;

const floor = (ms: number, step: number) => ms - (ms % step);

// The last n hours or days, including the current one.
const last = (n: number, step: number) => () => {
  const until = floor(clock(), HOUR) + HOUR;
  return { from: floor(clock(), step) - (n - 1) * step, until };
};

export const PRESETS: Preset[] = [
  { id: '3h', label: 'Last 3 hours', period: last(3, HOUR) },
  { id: '24h', label: 'Last 24 hours', period: last(24, HOUR) },
  { id: '7d', label: 'Last 7 days', period: last(HOURS_KEPT, HOUR) },
  { id: '30d', label: 'Last 30 days', period: last(30, DAY) },
  { id: '90d', label: 'Last 90 days', period: last(DAYS_KEPT, DAY) },
];

interface Sample {
  at: number;
  region: string;
  checks: bigint;
  failed: bigint;
  micros: number;
}

// Rounds down, so that 100 % means no failure.
function availability(samples: Sample[]) {
  const sum = (key: 'checks' | 'failed') => samples.reduce((total, sample) => total + Number(sample[key]), 0);
  return sum('checks') ? Math.floor((10_000 * (sum('checks') - sum('failed'))) / sum('checks')) / 100 : undefined;
}

// "Tue 3 July" becomes "3 Jul".
const shortDate = (date: string) => date.replace(/^\S+ (\d+ \S{3}).*/, '$1');

export function history({ hours, days }: GetProbeResponse, { from, until }: Period, now: number) {
  const hourly = from > floor(now, HOUR) - HOURS_KEPT * HOUR,
    step = hourly ? HOUR : DAY;
  const all: Sample[] = hourly
    ? hours.map((hour) => ({ ...hour, at: moment(hour.startsAt), micros: hour.meanMicros }))
    : days.filter(({ region }) => region).map((day) => ({ ...day, at: Date.parse(day.day), micros: day.p50Micros }));
  const start = Math.max(floor(from, step), floor(now, DAY) - (DAYS_KEPT - 1) * DAY),
    end = Math.min(until, now + 1);
  const points = Math.max(Math.ceil((end - start) / step), 0);
  const times = Array.from({ length: points }, (_, i) => start + i * step);
  const samples = all.filter(({ at }) => at >= start && at < end);
  const regions = [...new Set(samples.map(({ region }) => region))].sort();
  const series = (value: (sample: Sample) => number | undefined) =>
    regions.map((name) => {
      const byTime = new Map(
        samples.filter(({ region }) => region === name).map((sample) => [sample.at, value(sample)]),
      );
      return { name, values: times.map((time) => byTime.get(time)) };
    });
  const hourLabel = (time: number) => (points * step > DAY ? `${localDate(time).slice(0, 3)} ` : '') + timeOfDay(time);
  return {
    hourly,
    labels: times.map((time) => (hourly ? hourLabel(time) : shortDate(utcDate(time)))),
    columns: times.map((time) => ({
      from: time,
      until: time + step,
      label: hourly ? local(time) : `${utcDate(time)} (UTC)`,
    })),
    latency: series(({ micros }) => micros / 1000 || undefined),
    availability: series((sample) => availability([sample])),
    total: availability(samples),
  };
}
