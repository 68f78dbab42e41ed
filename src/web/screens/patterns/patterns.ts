// SPDX-License-Identifier: Apache-2.0
// The common kinds of rotation, and the layers that they become.
import { TurnUnit, Weekday } from '$proto/schedule_pb';
import { clock, DAY, HOUR } from '../../api/time';
import { cityOf, clockText, offsetsOf, sinceMidnight, withinDay } from './clocks';

// In a picture, each letter is a person's colour.
export const PATTERNS = {
  weekly: { label: 'Weekly', picture: ['aaabbb'], about: 'One person is on call for a whole week.' },
  daily: { label: 'Daily', picture: ['abcabc'], about: 'Another person is on call every day.' },
  pair: {
    label: 'Primary and secondary',
    picture: ['aaabbb', 'bbbccc'],
    about:
      'Creates two schedules, for steps 1 and 2 of an escalation policy. They share one list of people: this week’s secondary is next week’s primary.',
  },
  office: {
    label: 'Office hours with nights',
    picture: ['..aa..', 'bb..bb'],
    about: 'Office hours are Monday to Friday. Both groups rotate weekly.',
  },
  sun: {
    label: 'Follow the sun',
    picture: ['aa....', '..bb..', '....cc'],
    about:
      'Each region rotates weekly, and is on call until the next starts. When clocks change, the first region starts earlier or later, so no gap opens.',
  },
};
export type Pattern = keyof typeof PATTERNS;
export const WEEKDAYS = ['Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday', 'Saturday', 'Sunday'];

export interface Region {
  timeZone: string;
  starts: string;
  users: string[];
}

export interface Answers {
  pattern: Pattern;
  name: string;
  timeZone: string;
  weekday: Weekday;
  time: string; // of the handoff, and the start of the office hours
  officeEnds: string;
  skipWeekends: boolean;
  users: string[];
  nightUsers: string[];
  regions: Region[];
}

interface Layer {
  name?: string;
  users: string[];
  unit: TurnUnit;
  length: number;
  firstHandover: string;
  timeZone?: string;
  skipDays?: Weekday[];
  hours?: { starts: string; ends: string; weekdays?: Weekday[] }[];
}

export interface PlannedSchedule {
  suffix: string; // follows the name
  timeZone: string;
  layers: Layer[];
  follows?: string; // the suffix of its primary; the layers are then only for the preview
}

export function defaultAnswers(user: string, timeZone: string): Answers {
  const region = (usual: string, continents: RegExp): Region => ({
    timeZone: continents.test(timeZone) ? timeZone : usual,
    starts: '09:00',
    users: [],
  });
  return {
    pattern: 'weekly',
    name: '',
    timeZone,
    weekday: Weekday.MONDAY,
    time: '09:00',
    officeEnds: '17:00',
    skipWeekends: false,
    users: [user],
    nightUsers: [],
    regions: [
      region('Asia/Singapore', /^(Asia|Australia)/),
      region('Europe/Berlin', /^(Europe|Africa)/),
      region('America/Los_Angeles', /^America/),
    ],
  };
}

// A weekly rotation, or without a weekday a daily one. It has begun at the latest such time, so that its first person
// is on call at once. A negative time is on the day before.
function rotation(users: string[], timeZone: string, time: number, weekday?: Weekday): Layer {
  const length = weekday ? 7 * DAY : DAY,
    phase = time + (weekday ? (weekday - Weekday.THURSDAY) * DAY : 0), // 1970 began on a Thursday
    wall = clock() + offsetsOf(timeZone)[0];
  const firstHandover = new Date(wall - ((wall - phase) % length)).toISOString().slice(0, 16);
  return { users, unit: weekday ? TurnUnit.WEEK : TurnUnit.DAY, length: 1, firstHandover };
}

// The time from one region's start to another's, today.
const distance = (from: Region, to: Region): number =>
  withinDay(
    sinceMidnight(to.starts) - offsetsOf(to.timeZone)[0] - sinceMidnight(from.starts) + offsetsOf(from.timeZone)[0],
  );

// How long a region is on call each day, today.
export const shiftLength = (region: Region, regions: Region[]): number =>
  Math.min(...regions.filter((other) => other !== region).map((other) => distance(region, other)));

// The most that one clock gains on another within a year.
function gain(zone: string, on: string): number {
  const leads = offsetsOf(zone).map((offset, i) => offset - offsetsOf(on)[i]);
  return Math.max(...leads) - leads[0];
}

// The first layer is always active, so there is no gap. Each further layer lasts until the latest start of the next
// layer, which replaces it. The first layer's weekly handoff is always hidden by the last layer.
function followTheSun({ regions, weekday }: Answers): Layer[] {
  const ordered = regions.toSorted((a, b) => distance(regions[0], a) - distance(regions[0], b));
  return ordered.map((region, i) => {
    const { timeZone, starts, users } = region,
      start = sinceMidnight(starts),
      next = ordered.at(i + 1),
      own = { name: cityOf(timeZone), timeZone };
    if (i === 0)
      return { ...own, ...rotation(users, timeZone, start - gain(ordered.at(-1)!.timeZone, timeZone), weekday) };
    const ends = clockText(start + shiftLength(region, regions) + (next ? gain(timeZone, next.timeZone) : 0));
    return { ...own, ...rotation(users, timeZone, start, weekday), hours: [{ starts, ends }] };
  });
}

// Says what is wrong with the times, or returns "".
export function timeProblem({ pattern, regions, time, officeEnds }: Answers): string {
  if (pattern === 'sun' ? regions.some(({ starts }) => !starts) : !time) return 'Enter the time of each handoff.';
  if (pattern === 'office' && (!officeEnds || officeEnds === time)) return 'Enter when the office hours end.';
  const brief = pattern === 'sun' && regions.find((region) => shiftLength(region, regions) < 2 * HOUR);
  return brief
    ? `${cityOf(brief.timeZone)} would be on call for less than two hours. Change a start or a time zone.`
    : '';
}

// Says who is still missing, or returns "".
export function missingPeople({ pattern, users, nightUsers, regions }: Answers): string {
  if (pattern === 'sun') {
    const empty = regions.filter((region) => !region.users.length).map(({ timeZone }) => cityOf(timeZone));
    return empty.length ? `Add people for ${new Intl.ListFormat('en-GB').format(empty)}.` : '';
  }
  if (pattern === 'pair' && users.length < 2) return 'Add at least two people, so that nobody is their own backup.';
  if (!users.length) return 'Add people to the rotation.';
  return pattern === 'office' && !nightUsers.length ? 'Add people for nights and weekends.' : '';
}

// Requires that there is no timeProblem().
export function schedulesOf(answers: Answers): PlannedSchedule[] {
  const { timeZone, time, users } = answers;
  const weekly = (people: string[]): Layer => rotation(people, timeZone, sinceMidnight(time), answers.weekday);
  const schedule = (layers: Layer[], suffix = ''): PlannedSchedule => ({ suffix, timeZone, layers });
  switch (answers.pattern) {
    case 'weekly':
      return [schedule([weekly(users)])];
    case 'daily': {
      const skipDays = answers.skipWeekends ? [Weekday.SATURDAY, Weekday.SUNDAY] : [];
      return [schedule([{ ...rotation(users, timeZone, sinceMidnight(time)), skipDays }])];
    }
    case 'pair':
      return [
        schedule([weekly(users)], 'primary'),
        { ...schedule([weekly([...users.slice(1), ...users.slice(0, 1)])], 'secondary'), follows: 'primary' },
      ];
    case 'office': {
      const { MONDAY, TUESDAY, WEDNESDAY, THURSDAY, FRIDAY } = Weekday;
      const hours = [
        { starts: time, ends: answers.officeEnds, weekdays: [MONDAY, TUESDAY, WEDNESDAY, THURSDAY, FRIDAY] },
      ];
      return [
        schedule([
          { ...weekly(answers.nightUsers), name: 'Nights and weekends' },
          { ...weekly(users), name: 'Office hours', hours },
        ]),
      ];
    }
    case 'sun':
      return [schedule(followTheSun(answers))];
  }
}
