// SPDX-License-Identifier: Apache-2.0
// The columns for resources that have a start and an end.
import type { Timestamp } from '@bufbuild/protobuf/wkt';
import { clock, local, moment } from '../api/time';
import type { Cell, Column } from '../forms/resource';

interface Period {
  startsAt?: Timestamp;
  endsAt?: Timestamp;
  hours?: object[];
}

const hasEnded = ({ endsAt }: Period) => !!endsAt && moment(endsAt) <= clock();

function status(period: Period): Cell {
  if (hasEnded(period)) return { text: 'Ended', tone: 'dim' };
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
