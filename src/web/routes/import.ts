// SPDX-License-Identifier: Apache-2.0
import type { Screen } from '../shell/screens';

export default [
  {
    path: '/settings/import',
    load: () => import('../screens/import/Import.svelte'),
    section: 'settings',
    title: 'Import',
    order: 85,
    needs: 'admin',
  },
] satisfies Screen[];
