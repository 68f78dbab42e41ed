// SPDX-License-Identifier: Apache-2.0
import { resourceRoutes } from '../forms/routes';
import type { Screen } from '../shell/screens';

export default [
  { path: '/i/*', load: () => import('../screens/Room.svelte'), section: 'incidents' },
  { path: '/i/*/brief', load: () => import('../screens/Brief.svelte'), section: 'incidents' },
  ...resourceRoutes({
    path: '/stakeholders',
    load: () => import('../resources/stakeholders'),
    section: 'incidents',
    title: 'Stakeholders',
    order: 35,
  }),
  ...resourceRoutes({
    path: '/webhooks',
    load: () => import('../resources/webhooks'),
    section: 'settings',
    title: 'Outgoing webhooks',
    order: 35,
  }),
  {
    path: '/status-page',
    load: () => import('../screens/StatusPage.svelte'),
    section: 'status',
    title: 'Status page',
    order: 0,
  },
] satisfies Screen[];
