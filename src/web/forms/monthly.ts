// SPDX-License-Identifier: Apache-2.0
// The fields of a resource that can repeat monthly.
import type { Timestamp } from '@bufbuild/protobuf/wkt';
import { zone } from '../api/time';
import DailyHours from './inputs/DailyHours.svelte';
import Monthly from './inputs/Monthly.svelte';

interface Repeating {
  monthly: string;
  hours: { weekdays: number[] }[];
  timeZone: string;
  endsAt?: Timestamp;
}

export const isMonthly = ({ monthly }: { monthly: string }) => !!monthly;

// The end of a new silence is two hours ahead, which would leave nothing to repeat.
function setMonthly(item: Repeating, monthly: string, creating: boolean) {
  if (monthly && !item.monthly && creating) item.endsAt = undefined;
  item.hours = monthly ? item.hours.map((hours) => ({ ...hours, weekdays: [] })) : [];
  item.monthly = monthly;
  item.timeZone ||= zone.value || Intl.DateTimeFormat().resolvedOptions().timeZone;
}

export const monthlyFields = [
  {
    kind: 'custom',
    key: 'monthly',
    label: 'Repeat monthly',
    component: Monthly,
    set: setMonthly,
    describe: (monthly: string) => monthly,
  },
  { kind: 'custom', key: 'hours', label: 'Time of day', component: DailyHours, when: isMonthly },
] as const;
