// SPDX-License-Identifier: Apache-2.0
import type { Screen } from '../shell/screens';

export default [
  { path: '/me', load: () => import('../screens/Me.svelte'), title: 'Profile', key: 'm' },
  { path: '/welcome', load: () => import('../screens/Welcome.svelte') },
  { path: '/login/cli', load: () => import('../screens/CliLogin.svelte') },
  { path: '/people', load: () => import('../screens/People.svelte'), section: 'people', title: 'People', order: 0 },
  { path: '/people/*', load: () => import('../screens/people/Details.svelte'), section: 'people' },
  {
    path: '/settings/sso',
    load: () => import('../screens/SingleSignOn.svelte'),
    section: 'settings',
    title: 'Single sign-on',
    order: 40,
    needs: 'admin',
  },
  {
    path: '/settings/redactions',
    load: () => import('../screens/redaction/Redactions.svelte'),
    section: 'settings',
    title: 'Redactions',
    order: 83,
    needs: 'admin',
  },
] satisfies Screen[];
