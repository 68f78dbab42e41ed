// SPDX-License-Identifier: Apache-2.0
import { ServiceSchema, ServiceService, type Service } from '$proto/service_pb';
import { clock, MINUTE } from '../api/time';
import { crud, linkTo } from '../forms/resource';
import { screen } from '../forms/screen';
import Detail from '../screens/Service.svelte';
import { stageName } from '../screens/services/stages';
import { pagingStatus } from '../screens/services/status';
import { ownerOf, teamTitle } from '../shell/teams.svelte';

function ownerCell(service: Service) {
  const { team, ownerTeam } = service;
  return { text: ownerOf(service), note: team && team !== ownerTeam ? `For team ${teamTitle(team)}` : '' };
}

export default screen<Service>({
  schema: ServiceSchema,
  path: '/services',
  title: 'Services',
  noun: 'service',
  about: 'A service receives alerts from its integrations and pages by its escalation policy.',
  api: crud(ServiceService, 'createService', 'updateService', 'deleteService', 'getService', 'listServices'),
  detail: Detail,
  byTeam: true,
  refresh: { everyMs: MINUTE },
  columns: [
    { label: 'Paging', cell: (service) => pagingStatus(service, clock()) },
    { label: 'Escalation policy', cell: ({ policy }) => linkTo('/policies', policy) },
    { label: 'Owner', cell: ownerCell },
    { label: 'Stage', wide: true, cell: ({ stage }) => (stage ? stageName(stage) : '') },
  ],
  fields: async () => (await import('../screens/services/serviceFields')).serviceFields,
});
