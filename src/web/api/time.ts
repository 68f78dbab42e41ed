// SPDX-License-Identifier: Apache-2.0
// Times as people read them: 03:26 is a clock, 4:12 a countdown, "1 h 05" a duration, "33 min ago" an age.
// Moments and spans are milliseconds.
import type { Duration, Timestamp } from '@bufbuild/protobuf/wkt';
import { Store } from './store';

export const MINUTE = 60_000, HOUR = 60 * MINUTE, DAY = 24 * HOUR;

// An absent moment or span is 0.
export const span = (d?: Duration | Timestamp) => (d ? Number(d.seconds) * 1000 + Math.floor(d.nanos / 1e6) : 0);
export const moment = (t?: Timestamp) => span(t);
// For a Timestamp or a Duration of a request.
export const wire = (ms: number) => ({ seconds: BigInt(Math.floor(ms / 1000)), nanos: 0 });

export const clock = () => Date.now();

// The time, anew each second.
export const now: Store<number> = new Store(clock(), () => {
  now.value = clock();
  const timer = setInterval(() => now.set(clock()), 1000);
  return () => clearInterval(timer);
});

const two = (n: number) => String(n).padStart(2, '0');

// "03:26", or "03:26:07".
export const utc = (ms: number, seconds = false) => new Date(ms).toISOString().slice(11, seconds ? 19 : 16);

const dates = (timeZone?: string) => new Intl.DateTimeFormat('en-GB', { weekday: 'short', day: 'numeric', month: 'long', timeZone });
const utcDates = dates('UTC'), localDates = dates();

// "Tue 3 July".
export const utcDate = (ms: number) => utcDates.format(ms).replace(',', '');
export const localDate = (ms: number) => localDates.format(ms).replace(',', '');

// For what has happened: "03:26 UTC" today, else "Tue 3 July, 03:26 UTC".
export const stamp = (ms: number) => `${Math.floor(ms / DAY) === Math.floor(clock() / DAY) ? '' : `${utcDate(ms)}, `}${utc(ms)} UTC`;

// For plans, in the reader's zone and with its name: "08:00 CET".
const zones = new Intl.DateTimeFormat('en-GB', { timeZoneName: 'short' });
export const local = (ms: number) => `${wallClock(ms)}\u00a0${zones.formatToParts(ms).at(-1)!.value}`;

// The same where the zone is named already: "08:00" today, "Tue 08:00" in the next days, else "Tue 3 July, 08:00".
export function wallClock(ms: number) {
  const today = clock(), date = new Date(ms), time = `${two(date.getHours())}:${two(date.getMinutes())}`;
  if (date.toDateString() === new Date(today).toDateString()) return time;
  return ms > today && ms < today + 5 * DAY ? `${localDate(ms).slice(0, 3)} ${time}` : `${localDate(ms)}, ${time}`;
}

// "40 s", "12 min", "1 h 05", "3 d 4 h".
export function duration(ms: number) {
  const minutes = Math.floor(ms / MINUTE), hours = Math.floor(ms / HOUR);
  if (minutes < 1) return `${Math.max(0, Math.floor(ms / 1000))} s`;
  if (hours < 1) return `${minutes} min`;
  return hours < 48 ? `${hours} h ${two(minutes % 60)}` : `${Math.floor(hours / 24)} d ${hours % 24} h`;
}

// "4:12" in the last ten minutes, else a duration.
export function countdown(ms: number) {
  const seconds = Math.max(0, Math.ceil(ms / 1000));
  return seconds > 600 ? duration(ms) : `${Math.floor(seconds / 60)}:${two(seconds % 60)}`;
}

export const age = (ms: number) => (ms < MINUTE ? 'just now' : `${duration(ms)} ago`);
