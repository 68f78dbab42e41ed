// SPDX-License-Identifier: Apache-2.0
// Turns a probe's hourly or daily statistics into chart series, one per region.
import type { GetProbeResponse } from '$proto/probe_pb';
import { DAY, HOUR, local, localDate, moment, timeOfDay, utcDate } from '../../api/time';

export const RANGES = [
  { id: '24h', label: '24 hours', step: HOUR, points: 24 },
  { id: '7d', label: '7 days', step: HOUR, points: 168 },
  { id: '30d', label: '30 days', step: DAY, points: 30 },
  { id: '90d', label: '90 days', step: DAY, points: 90 },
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

export function history({ hours, days }: GetProbeResponse, { step, points }: (typeof RANGES)[number], now: number) {
  const hourly = step === HOUR;
  const all: Sample[] = hourly
    ? hours.map((hour) => ({ ...hour, at: moment(hour.startsAt), micros: hour.meanMicros }))
    : days.filter(({ region }) => region).map((day) => ({ ...day, at: Date.parse(day.day), micros: day.p50Micros }));
  const end = Math.max(now - (now % step), all[0]?.at ?? 0);
  const times = Array.from({ length: points }, (_, i) => end - (points - 1 - i) * step);
  const samples = all.filter(({ at }) => at >= times[0]);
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
    details: times.map((time) => (hourly ? local(time) : `${utcDate(time)} (UTC)`)),
    latency: series(({ micros }) => micros / 1000 || undefined),
    availability: series((sample) => availability([sample])),
    total: availability(samples),
  };
}
