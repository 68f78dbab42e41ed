// SPDX-License-Identifier: Apache-2.0
import { paths } from '$proto/kind_paths';
import { resourceRoutes } from '../forms/routes';
import type { Screen } from '../shell/screens';

export default [
  { path: '/alerts', load: () => import('../screens/Alerts.svelte'), title: 'Alerts', key: 'a' },
  { path: '/alerts/*', load: () => import('../screens/Alert.svelte') },
  ...resourceRoutes(paths.silence, () => import('../resources/silences'), { title: 'Silences' }),
] satisfies Screen[];
