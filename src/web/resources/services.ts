// SPDX-License-Identifier: Apache-2.0
import { ServiceSchema, ServiceService, type Service } from '$proto/service_pb';
import { Actions, readActions } from '../api/actions';
import { MINUTE } from '../api/time';
import { crud, linkTo } from '../forms/resource';
import { screen } from '../forms/screen';
import { alertingFirst, alertsCell, onCallCell, pagingCell } from '../screens/services/activity.svelte';
import LazyDetail from '../screens/services/LazyDetail.svelte';
import { stageName } from '../screens/services/stages';
import { ownerOf, teamTitle } from '../shell/teams.svelte';

function ownerCell(service: Service) {
  const { team, ownerTeam } = service;
  return { text: ownerOf(service), note: team && team !== ownerTeam ? `For team ${teamTitle(team)}` : '' };
}

let allowed = new Actions(); // of the service in the editor

export default screen<Service>({
  schema: ServiceSchema,
  title: 'Services',
  about: 'A service receives alerts from its integrations and pages by its escalation policy.',
  api: alertingFirst(
    crud(ServiceService, 'createService', 'updateService', 'deleteService', 'getService', 'listServices'),
  ),
  detail: LazyDetail,
  byTeam: true,
  refresh: { everyMs: MINUTE },
  columns: [
    { label: 'Open alerts', cell: alertsCell },
    { label: 'On call', cell: onCallCell },
    { label: 'Paging', cell: pagingCell },
    { label: 'Escalation policy', wide: true, cell: ({ policy }) => linkTo('/policies', policy) },
    { label: 'Owner', wide: true, cell: ownerCell },
    { label: 'Stage', wide: true, cell: ({ stage }) => (stage ? stageName(stage) : '') },
  ],
  mayEdit: () => allowed.can('edit'),
  async fields(saved) {
    const [{ serviceFields }, answer] = await Promise.all([
      import('../screens/services/serviceFields'),
      saved && readActions('service', saved.name),
    ]);
    allowed = answer ?? allowed;
    return serviceFields;
  },
});
