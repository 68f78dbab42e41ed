// SPDX-License-Identifier: Apache-2.0
import type { Screen } from '../shell/screens';

export default [
  {
    path: '/alerts',
    load: () => import('../screens/Alerts.svelte'),
    section: 'alerts',
    title: 'Alerts',
    order: 0,
    key: 'a',
  },
  { path: '/alerts/*', load: () => import('../screens/Alert.svelte'), section: 'alerts' },
] satisfies Screen[];
