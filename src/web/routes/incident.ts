// SPDX-License-Identifier: Apache-2.0
import { paths } from '$proto/kind_paths';
import { resourceRoutes } from '../forms/routes';
import type { Screen } from '../shell/screens';

const room = () => import('../screens/Room.svelte'),
  brief = () => import('../screens/Brief.svelte');

export default [
  { path: '/i/*', load: room, section: 'incidents' },
  { path: '/i/*/brief', load: brief, section: 'incidents' },
  { path: '/incidents/*', load: room, section: 'incidents' },
  { path: '/incidents/*/brief', load: brief, section: 'incidents' },
  { path: '/incidents/*/review', load: () => import('../screens/Review.svelte'), section: 'incidents' },
  ...resourceRoutes(paths.stakeholder, 'incidents', 'Stakeholders', 35, () => import('../resources/stakeholders')),
  ...resourceRoutes(paths.customer, 'incidents', 'Key customers', 36, () => import('../resources/customers')),
  ...resourceRoutes(paths.primary_pager, 'settings', 'Backup pager', 36, () => import('../resources/primaryPagers')),
  ...resourceRoutes(paths.webhook, 'settings', 'Outgoing webhooks', 35, () => import('../resources/webhooks')),
  {
    path: paths.site,
    load: () => import('../screens/StatusPage.svelte'),
    section: 'status',
    title: 'Status page',
    order: 0,
  },
] satisfies Screen[];
