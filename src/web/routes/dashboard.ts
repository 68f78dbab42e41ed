// SPDX-License-Identifier: Apache-2.0
import type { Screen } from '../shell/screens';

export default [
  { path: '/', load: () => import('../screens/Dashboard.svelte'), title: 'Dashboard', key: 'n' },
  { path: '/setup', load: () => import('../screens/Setup.svelte'), needs: 'admin' },
] satisfies Screen[];
