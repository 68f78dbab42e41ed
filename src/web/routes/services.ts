// SPDX-License-Identifier: Apache-2.0
import { paths } from '$proto/kind_paths';
import { resourceRoutes } from '../forms/routes';
import type { Screen } from '../shell/screens';

const services = () => import('../resources/services');
const lifecycle = () => import('../screens/services/Board.svelte');

export default [
  // A service's page needs neither the list nor the editor, so it comes before their routes.
  { path: '/services/*', load: () => import('../screens/Service.svelte') },
  { path: '/services/new', load: services },
  ...resourceRoutes(paths.service, services, { title: 'Services', key: 's' }),
  ...resourceRoutes('/integrations', () => import('../resources/integrations'), {
    title: 'Integrations',
    audience: 'responds',
  }),
  ...resourceRoutes(paths.mailbox, () => import('../resources/mailboxes'), {
    title: 'Mailboxes',
    under: '/integrations',
  }),
  ...resourceRoutes(paths.hotline, () => import('../resources/hotlines'), {
    title: 'Hotlines',
    under: '/integrations',
  }),
  { path: '/monitors', load: () => import('../resources/probes'), title: 'Monitors' },
  ...resourceRoutes(paths.probe, () => import('../resources/probes'), { title: 'Probes', under: '/monitors' }),
  ...resourceRoutes(paths.heartbeat, () => import('../resources/heartbeats'), {
    title: 'Heartbeats',
    under: '/monitors',
  }),
  ...resourceRoutes(paths.vital, () => import('../resources/healthMetrics'), {
    title: 'Health metrics',
    under: '/monitors',
  }),
  { path: '/services/lifecycle/board', load: lifecycle, title: 'Lifecycle', more: 'unused' },
  { path: paths.checklist, load: lifecycle, title: 'Checklists', under: '/services/lifecycle/board' },
  ...resourceRoutes(paths.checklist, () => import('../resources/checklists')),
  ...resourceRoutes(paths.runbook, () => import('../resources/runbooks'), { title: 'Runbooks', more: 'always' }),
  ...resourceRoutes(paths.route, () => import('../resources/routes'), {
    title: 'Routes',
    more: 'always',
    audience: 'responds',
  }),
] satisfies Screen[];
