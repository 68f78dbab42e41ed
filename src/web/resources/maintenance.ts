// SPDX-License-Identifier: Apache-2.0
import { MaintenanceSchema, MaintenanceService, MaintenanceState, type Maintenance } from '$proto/maintenance_pb';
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
import { mayAnnounce, repetitionText, serviceNames, spanText, stateCell } from '../screens/maintenance/maintenance';
import ScheduleButton from '../screens/maintenance/ScheduleButton.svelte';
import { me } from '../shell/who.svelte';

const ORDER = [MaintenanceState.IN_PROGRESS, MaintenanceState.SCHEDULED, MaintenanceState.ENDED];
const rank = ({ status }: Maintenance): number => ORDER.indexOf(status?.state ?? MaintenanceState.ENDED);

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
  // The server knows whose services they are.
  mayEdit: ({ body }) => me.responds && (!body || mayAnnounce()),
  creator: ScheduleButton,
  detail: Detail,
  aside: EditAside,
  order: (a, b) => rank(a) - rank(b) || moment(a.status?.startsAt) - moment(b.status?.startsAt),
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
  fields: async (saved) => [
    titleField,
    ...serviceFields,
    ...timeFields,
    ...repetitionFields,
    ...(saved?.body || mayAnnounce() ? announcementFields(false) : []),
    ownerField,
  ],
});
