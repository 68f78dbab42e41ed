// SPDX-License-Identifier: Apache-2.0
import { MaintenanceSchema, MaintenanceService, type Maintenance } from '$proto/maintenance_pb';
import { MINUTE } from '../api/time';
import { ownerField } from '../forms/common';
import { crud } from '../forms/resource';
import { screen } from '../forms/screen';
import { announcementFields, periodFields } from '../screens/maintenance/fields';
import ScheduleButton from '../screens/maintenance/ScheduleButton.svelte';
import { mayAnnounce } from '../screens/maintenance/steps';
import { activeFirst, periodColumns } from './period';

export default screen<Maintenance>({
  schema: MaintenanceSchema,
  title: 'Maintenance',
  about:
    'Planned work that is announced on the status page. Changing an announcement does not change which alerts are silenced.',
  deleting:
    'The status page shows the maintenance as cancelled, or as completed if it has started. Silenced services stay silenced.',
  api: crud(
    MaintenanceService,
    'createMaintenance',
    'updateMaintenance',
    'deleteMaintenance',
    'getMaintenance',
    'listMaintenances',
  ),
  mayCreate: mayAnnounce,
  creator: ScheduleButton,
  order: activeFirst,
  refresh: { everyMs: MINUTE },
  columns: [...periodColumns, { label: 'Components', cell: ({ groups }) => groups.join(', ') }],
  fields: [...announcementFields, ...periodFields(false), ownerField],
});
