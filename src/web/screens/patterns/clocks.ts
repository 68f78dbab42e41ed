// SPDX-License-Identifier: Apache-2.0
// Times of day in other time zones than the viewer's, in milliseconds.
import { clock, DAY, MINUTE, utc } from '../../api/time';

export const sinceMidnight = (time: string): number => Date.parse(`1970-01-01T${time}Z`);
export const withinDay = (ms: number): number => ((ms % DAY) + DAY) % DAY;
export const clockText = (ms: number): string => utc(withinDay(ms));

// Browsers still list these cities by their former names.
const RENAMED: Record<string, string | undefined> = {
  'Asia/Calcutta': 'Asia/Kolkata',
  'Asia/Katmandu': 'Asia/Kathmandu',
  'Asia/Rangoon': 'Asia/Yangon',
  'Asia/Saigon': 'Asia/Ho_Chi_Minh',
  'Europe/Kiev': 'Europe/Kyiv',
};
export const currentName = (zone: string): string => RENAMED[zone] ?? zone;
export const cityOf = (zone: string): string => zone.split('/').at(-1)!.replaceAll('_', ' ');

export const zoneChoices = (own: string): [string, string][] =>
  [...new Set([own, 'UTC', ...Intl.supportedValuesOf('timeZone')].map(currentName))].map((zone) => [
    zone,
    cityOf(zone),
  ]);

const offsets = new Map<string, number[]>();

// How far a zone's clock is ahead of UTC now, and on each day of the next year.
export function offsetsOf(timeZone: string): number[] {
  if (!offsets.has(timeZone)) {
    const { format } = new Intl.DateTimeFormat('sv-SE', { dateStyle: 'short', timeStyle: 'short', timeZone });
    const offsetAt = (ms: number): number => Date.parse(`${format(ms).replace(' ', 'T')}Z`) - ms + (ms % MINUTE);
    offsets.set(
      timeZone,
      Array.from({ length: 366 }, (_, day) => offsetAt(clock() + day * DAY)),
    );
  }
  return offsets.get(timeZone)!;
}
