// SPDX-License-Identifier: Apache-2.0
import { paths } from '$proto/kind_paths';
import { resourceRoutes } from '../forms/routes';
import type { Screen } from '../shell/screens';

const services = () => import('../resources/services');

export default [
  // A service's page needs neither the list nor the editor, so it comes before their routes.
  { path: '/services/*', load: () => import('../screens/Service.svelte'), section: 'services' },
  { path: '/services/new', load: services, section: 'services' },
  ...resourceRoutes(paths.service, 'services', 'Services', 0, services, 's'),
  ...resourceRoutes('/integrations', 'services', 'Integrations', 10, () => import('../resources/integrations')),
  ...resourceRoutes(paths.checklist, 'services', 'Checklists', 30, () => import('../resources/checklists')),
  ...resourceRoutes(paths.mailbox, 'services', 'Mailboxes', 11, () => import('../resources/mailboxes')),
  ...resourceRoutes(paths.runbook, 'services', 'Runbooks', 15, () => import('../resources/runbooks')),
  ...resourceRoutes(paths.hotline, 'services', 'Hotlines', 12, () => import('../resources/hotlines')),
  ...resourceRoutes(paths.silence, 'alerts', 'Silences', 10, () => import('../resources/silences')),
  ...resourceRoutes(paths.route, 'alerts', 'Routes', 20, () => import('../resources/routes')),
  ...resourceRoutes(paths.maintenance, 'status', 'Maintenance', 60, () => import('../resources/maintenance')),
  ...resourceRoutes(paths.team, 'people', 'Teams', 10, () => import('../resources/teams')),
  ...resourceRoutes(paths.holiday_calendar, 'people', 'Holidays', 20, () => import('../resources/holidays')),
  ...resourceRoutes(paths.provider, 'settings', 'Providers', 20, () => import('../resources/providers')),
  {
    path: '/services/lifecycle/board',
    load: () => import('../screens/services/Board.svelte'),
    section: 'services',
    title: 'Lifecycle board',
    order: 20,
  },
  {
    path: '/drills',
    load: () => import('../screens/drills/Drills.svelte'),
    section: 'incidents',
    title: 'Drills',
    order: 70,
  },
  { path: '/drills/new', load: () => import('../screens/drills/Start.svelte'), section: 'incidents' },
  { path: '/drills/*', load: () => import('../screens/drills/Drill.svelte'), section: 'incidents' },
] satisfies Screen[];
