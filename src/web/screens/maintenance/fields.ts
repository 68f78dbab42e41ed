// SPDX-License-Identifier: Apache-2.0
// The fields that scheduling maintenance shares with editing its announcement.
import type { Maintenance } from '$proto/maintenance_pb';
import { nameFields, timeZoneField } from '../../forms/common';
import type { Field } from '../../forms/fields';
import { isMonthly, monthlyFields } from '../../forms/monthly';
import { components } from '../../resources/components';

const isSingle = (maintenance: Maintenance): boolean => !isMonthly(maintenance);

export const announcementFields: Field<Maintenance>[] = [
  ...nameFields('Database upgrade', 'Title'),
  {
    kind: 'text',
    key: 'body',
    label: 'Message',
    rows: 3,
    required: true,
    hint: 'The title and the message are public.',
  },
  { kind: 'reference', key: 'groups', label: 'Affected components', to: components, many: true },
];

export const periodFields = (creating: boolean): Field<Maintenance>[] => [
  {
    kind: 'time',
    key: 'startsAt',
    label: 'Starts',
    required: !creating,
    hint: creating ? 'Leave empty to start now.' : undefined,
    half: true,
    when: isSingle,
  },
  { kind: 'time', key: 'endsAt', label: 'Ends', required: true, half: true, when: isSingle },
  { kind: 'time', key: 'startsAt', label: 'Not before', half: true, when: isMonthly },
  { kind: 'time', key: 'endsAt', label: 'Repeat until', half: true, when: isMonthly },
  ...monthlyFields,
  { ...timeZoneField, required: true, when: isMonthly, hint: 'An announcement appears a week before each window.' },
];
