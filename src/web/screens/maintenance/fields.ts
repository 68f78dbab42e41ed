// SPDX-License-Identifier: Apache-2.0
// The fields that scheduling maintenance shares with editing it.
import { timestampFromMs, type Timestamp } from '@bufbuild/protobuf/wkt';
import type { Maintenance } from '$proto/maintenance_pb';
import type { Actions } from '../../api/actions';
import { moment, zone } from '../../api/time';
import { timeZoneField } from '../../forms/common';
import type { Field } from '../../forms/fields';
import { isMonthly, monthlyFields } from '../../forms/monthly';
import { services, type Source } from '../../forms/sources';
import { components } from '../../resources/components';
import { FollowingEnd, repeats } from './maintenance';
import WeeklyWindow from './WeeklyWindow.svelte';

const isSingle = (maintenance: Maintenance): boolean => !repeats(maintenance);

export const titleField = {
  kind: 'text',
  key: 'displayName',
  label: 'Title',
  placeholder: 'Database upgrade',
} as const;

// The services that the action lists as its targets.
const servicesFor = (allowed: () => Actions, action: string): Source => ({
  ...services,
  async page(...request) {
    const page = await services.page(...request);
    return { ...page, items: allowed().targets(action, page.items, ({ name }) => name) };
  },
});

export const serviceFields = (allowed: () => Actions, action: 'schedule' | 'edit'): Field<Maintenance>[] => [
  {
    kind: 'reference',
    key: 'services',
    label: 'Services to silence',
    hint: 'Their new alerts page nobody. Alerts that are still open afterwards start paging.',
    to: servicesFor(allowed, action),
    many: true,
  },
  {
    kind: 'toggle',
    key: 'includeOpenAlerts',
    label: 'Include alerts that are already open',
    when: (maintenance) => maintenance.services.length > 0,
  },
];

// The end of a single window would leave nothing to repeat.
function setWeekly(maintenance: Maintenance, hours: Maintenance['hours']): void {
  if (isSingle(maintenance) && hours.length) maintenance.endsAt = undefined;
  maintenance.hours = hours;
  maintenance.timeZone ||= zone.value;
}

const setStart =
  (end: FollowingEnd) =>
  (maintenance: Maintenance, startsAt?: Timestamp): void => {
    const endsAt = end.after(moment(maintenance.startsAt), moment(startsAt), moment(maintenance.endsAt));
    if (endsAt !== moment(maintenance.endsAt)) maintenance.endsAt = timestampFromMs(endsAt);
    maintenance.startsAt = startsAt;
  };

export const timeFields = (): Field<Maintenance>[] => [
  {
    kind: 'time',
    key: 'startsAt',
    label: 'Starts',
    hint: 'Leave empty to start now.',
    half: true,
    when: isSingle,
    set: setStart(new FollowingEnd()),
  },
  { kind: 'time', key: 'endsAt', label: 'Ends', required: true, half: true, when: isSingle },
  { kind: 'time', key: 'startsAt', label: 'Not before', half: true, when: repeats },
  { kind: 'time', key: 'endsAt', label: 'Repeat until', half: true, when: repeats },
];

export const repetitionFields: Field<Maintenance>[] = [
  {
    kind: 'custom',
    key: 'hours',
    label: 'Repeat weekly',
    component: WeeklyWindow,
    set: setWeekly,
    when: (maintenance) => !isMonthly(maintenance),
  },
  ...monthlyFields,
  { ...timeZoneField, required: true, when: repeats },
];

// Without `required`, an empty message means that customers are not told.
export const announcementFields = (required: boolean): Field<Maintenance>[] => [
  {
    kind: 'text',
    key: 'body',
    label: 'Message',
    rows: 3,
    required,
    hint: `The title and the message are public.${required ? '' : ' Without a message, customers are not told.'}`,
  },
  {
    kind: 'reference',
    key: 'groups',
    label: 'Affected components',
    to: components,
    many: true,
    when: ({ body }) => required || !!body,
  },
];
