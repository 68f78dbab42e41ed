// SPDX-License-Identifier: Apache-2.0
import { MaintenanceSchema, MaintenanceService, MaintenanceState, type Maintenance } from '$proto/maintenance_pb';
import { Actions, readActions } from '../api/actions';
import { MINUTE, moment } from '../api/time';
import { ownerField } from '../forms/common';
import { crud } from '../forms/resource';
import { screen } from '../forms/screen';
import Detail from '../screens/maintenance/Detail.svelte';
import EditAside from '../screens/maintenance/EditAside.svelte';
import {
  announcementFields,
  repetitionFields,
  serviceFields,
  timeFields,
  titleField,
} from '../screens/maintenance/fields';
import { repetitionText, serviceNames, spanText, stateCell } from '../screens/maintenance/maintenance';
import ScheduleButton from '../screens/maintenance/ScheduleButton.svelte';

const ORDER = [MaintenanceState.IN_PROGRESS, MaintenanceState.SCHEDULED, MaintenanceState.ENDED];
const rank = ({ status }: Maintenance): number => ORDER.indexOf(status?.state ?? MaintenanceState.ENDED);
// The work that has ended last comes first, because it is the most likely to need a correction.
const time = ({ status }: Maintenance): number =>
  moment(status?.startsAt) * (status?.state === MaintenanceState.ENDED ? -1 : 1);

let allowed = new Actions(); // of the maintenance in the editor

export default screen<Maintenance>({
  schema: MaintenanceSchema,
  title: 'Maintenance',
  about: 'Maintenance silences services during planned work, announces the work on the status page, or both.',
  deleting:
    'All its windows are deleted, and its services page again. If it is announced, the status page shows it as cancelled, or as completed if it has started.',
  api: crud(
    MaintenanceService,
    'createMaintenance',
    'updateMaintenance',
    'deleteMaintenance',
    'getMaintenance',
    'listMaintenances',
  ),
  mayEdit: () => allowed.can('edit'),
  creator: ScheduleButton,
  detail: Detail,
  aside: EditAside,
  order: (a, b) => rank(a) - rank(b) || time(a) - time(b),
  refresh: { everyMs: MINUTE / 4 },
  columns: [
    { label: 'Status', cell: stateCell },
    {
      label: 'When',
      cell: (one) => ({ text: one.status?.endsAt ? spanText(one.status) : '', note: repetitionText(one) }),
    },
    {
      label: 'Silences',
      cell: ({ services, includeOpenAlerts }) => ({
        text: serviceNames(services),
        note: services.length && includeOpenAlerts ? 'Open alerts too' : '',
        keywords: services.join(' '),
      }),
    },
    { label: 'Status page', cell: ({ body, groups }) => (body ? groups.join(', ') || 'Announced' : '') },
  ],
  async fields(saved) {
    allowed = await readActions('maintenance', saved?.name ?? '', true);
    return [
      titleField,
      ...serviceFields(() => allowed, 'edit'),
      ...timeFields(),
      ...repetitionFields,
      ...(saved?.body || allowed.can('announce') ? announcementFields(false) : []),
      ownerField,
    ];
  },
});
