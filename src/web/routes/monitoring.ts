// SPDX-License-Identifier: Apache-2.0
import { paths } from '$proto/kind_paths';
import { resourceRoutes } from '../forms/routes';
import type { Screen } from '../shell/screens';

export default [
  ...resourceRoutes(paths.probe, 'probes', 'Probes', 0, () => import('../resources/probes')),
  ...resourceRoutes(paths.heartbeat, 'probes', 'Heartbeats', 10, () => import('../resources/heartbeats')),
  ...resourceRoutes(paths.vital, 'probes', 'Health metrics', 20, () => import('../resources/healthMetrics')),
] satisfies Screen[];
