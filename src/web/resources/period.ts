// SPDX-License-Identifier: Apache-2.0
// The columns for resources that have a start and an end.
import type { Timestamp } from '@bufbuild/protobuf/wkt';
import { clock, local, moment } from '../api/time';
import type { Cell, Column } from '../forms/resource';

interface Period {
  startsAt?: Timestamp;
  endsAt?: Timestamp;
  hours?: object[];
  monthly?: string;
}

const hasEnded = ({ endsAt }: Period) => !!endsAt && moment(endsAt) <= clock();

// "Second Tuesday of each month"
export const monthlyText = (monthly: string) =>
  monthly && `${monthly.replace(/^\w|\b\w(?=\w+day)/g, (letter) => letter.toUpperCase())} of each month`;

function status(period: Period): Cell {
  if (hasEnded(period)) return { text: 'Ended', tone: 'dim' };
  if (period.monthly) {
    const next = moment(period.startsAt);
    return {
      text: 'Recurring',
      tone: 'warn',
      note: `${monthlyText(period.monthly)}${next > clock() ? `, from ${local(next)}` : ''}`,
    };
  }
  if (moment(period.startsAt) > clock())
    return { text: 'Scheduled', tone: 'you', note: `Starts ${local(moment(period.startsAt))}` };
  return { text: period.hours?.length ? 'Recurring' : 'Active', tone: 'warn' };
}

export const periodColumns: Column<Period>[] = [
  { label: 'Status', cell: status },
  { label: 'Ends', cell: ({ endsAt }) => (endsAt ? local(moment(endsAt)) : 'Never') },
];

export const activeFirst = (a: Period, b: Period) =>
  +hasEnded(a) - +hasEnded(b) || moment(a.startsAt) - moment(b.startsAt);
