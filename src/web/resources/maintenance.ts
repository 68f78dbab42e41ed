// SPDX-License-Identifier: Apache-2.0
import { Role } from '$proto/common_pb';
import { MaintenanceSchema, MaintenanceService, type Maintenance } from '$proto/maintenance_pb';
import { MINUTE } from '../api/time';
import { nameFields, ownerField, timeZoneField } from '../forms/common';
import { isMonthly, monthlyFields } from '../forms/monthly';
import { crud } from '../forms/resource';
import { screen } from '../forms/screen';
import { me, people } from '../shell/who.svelte';
import { components } from './components';
import { activeFirst, periodColumns } from './period';

const [title, id] = nameFields('Database upgrade', 'Title');
const isSingle = (maintenance: Maintenance) => !isMonthly(maintenance);

export default screen<Maintenance>({
  schema: MaintenanceSchema,
  title: 'Maintenance',
  about:
    'Announce planned work on the status page and to its subscribers. To stop alerts from paging, also create a silence.',
  deleting: 'The status page shows the maintenance as cancelled, or as completed if it has started.',
  api: crud(
    MaintenanceService,
    'createMaintenance',
    'updateMaintenance',
    'deleteMaintenance',
    'getMaintenance',
    'listMaintenances',
  ),
  mayCreate: () => me.admin || people().some(({ name, role }) => name === me.name && role === Role.COMMANDER),
  order: activeFirst,
  refresh: { everyMs: MINUTE },
  columns: [...periodColumns, { label: 'Components', cell: ({ groups }) => groups.join(', ') }],
  fields: [
    { ...title, required: true },
    id,
    {
      kind: 'text',
      key: 'body',
      label: 'Message',
      rows: 4,
      required: true,
      hint: 'The title and the message are public.',
    },
    { kind: 'reference', key: 'groups', label: 'Affected components', to: components, many: true },
    ...monthlyFields,
    { ...timeZoneField, required: true, when: isMonthly, hint: 'Each window is announced a week ahead.' },
    { kind: 'time', key: 'startsAt', label: 'Starts', required: true, half: true, when: isSingle },
    { kind: 'time', key: 'endsAt', label: 'Ends', required: true, half: true, when: isSingle },
    { kind: 'time', key: 'startsAt', label: 'Not before', half: true, when: isMonthly },
    { kind: 'time', key: 'endsAt', label: 'Repeat until', half: true, when: isMonthly },
    ownerField,
  ],
});
