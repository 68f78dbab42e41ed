// SPDX-License-Identifier: Apache-2.0
import type { Screen } from '../shell/screens';

export default [
  { path: '/', load: () => import('../screens/Dashboard.svelte'), section: 'dashboard', title: 'Dashboard', key: 'n' },
  {
    path: '/cluster',
    load: () => import('../screens/Cluster.svelte'),
    section: 'settings',
    title: 'Cluster',
    order: 80,
    key: 'c',
  },
  {
    path: '/cluster/settings',
    load: () => import('../screens/cluster/Settings.svelte'),
    section: 'settings',
    needs: 'admin',
  },
  {
    path: '/cluster/keys',
    load: () => import('../screens/cluster/Keys.svelte'),
    section: 'settings',
    needs: 'admin',
  },
  {
    path: '/settings/audit',
    load: () => import('../screens/Audit.svelte'),
    section: 'settings',
    title: 'Audit log',
    order: 81,
    needs: 'admin',
  },
  {
    path: '/settings/retention',
    load: () => import('../screens/Retention.svelte'),
    section: 'settings',
    title: 'Data retention',
    order: 82,
  },
  {
    path: '/setup',
    load: () => import('../screens/Setup.svelte'),
    section: 'settings',
    title: 'Setup',
    order: 90,
    needs: 'admin',
  },
] satisfies Screen[];
