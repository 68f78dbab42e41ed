// SPDX-License-Identifier: Apache-2.0
import { resourceRoutes } from '../forms/routes';
import type { Screen } from '../shell/screens';

export default [
  ...resourceRoutes({
    path: '/probes',
    load: () => import('../resources/probes'),
    section: 'probes',
    title: 'Probes',
    order: 0,
  }),
  ...resourceRoutes({
    path: '/heartbeats',
    load: () => import('../resources/heartbeats'),
    section: 'probes',
    title: 'Heartbeats',
    order: 10,
  }),
  ...resourceRoutes({
    path: '/health-metrics',
    load: () => import('../resources/healthMetrics'),
    section: 'probes',
    title: 'Health metrics',
    order: 20,
  }),
] satisfies Screen[];
