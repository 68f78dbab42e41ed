// SPDX-License-Identifier: Apache-2.0
import { paths } from '$proto/kind_paths';
import { resourceRoutes } from '../forms/routes';
import type { Screen } from '../shell/screens';

export default [
  { path: paths.site, load: () => import('../screens/StatusPage.svelte'), title: 'Status page' },
  ...resourceRoutes(paths.maintenance, () => import('../resources/maintenance'), { title: 'Maintenance' }),
] satisfies Screen[];
