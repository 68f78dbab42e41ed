// SPDX-License-Identifier: Apache-2.0
import type { Screen } from '../shell/screens';

export default [
  {
    path: '/incidents',
    load: () => import('../screens/Incidents.svelte'),
    section: 'incidents',
    title: 'Incidents',
    order: 0,
    key: 'i',
  },
  {
    path: '/postmortems',
    load: () => import('../screens/Postmortems.svelte'),
    section: 'incidents',
    title: 'Post-mortems',
    order: 1,
  },
  {
    path: '/actions',
    load: () => import('../screens/ActionItems.svelte'),
    section: 'incidents',
    title: 'Action items',
    order: 2,
  },
  { path: '/i/*/review', load: () => import('../screens/Review.svelte'), section: 'incidents' },
  {
    path: '/reports',
    load: () => import('../screens/Reports.svelte'),
    section: 'reports',
    title: 'Alerts and pages',
    order: 0,
    key: 'r',
  },
  {
    path: '/reports/hours',
    load: () => import('../screens/hours/Hours.svelte'),
    section: 'reports',
    title: 'On-call hours',
  },
  { path: '/reports/alerts', load: () => import('../screens/reports/ReportAlerts.svelte'), section: 'reports' },
] satisfies Screen[];
