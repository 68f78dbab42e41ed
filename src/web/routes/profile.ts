// SPDX-License-Identifier: Apache-2.0
import type { Screen } from '../shell/screens';

export default [
  { path: '/me', load: () => import('../screens/Me.svelte'), title: 'Profile', key: 'm' },
  { path: '/welcome', load: () => import('../screens/Welcome.svelte') },
  { path: '/login/cli', load: () => import('../screens/CliLogin.svelte') },
] satisfies Screen[];
