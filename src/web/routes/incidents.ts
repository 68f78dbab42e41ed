// SPDX-License-Identifier: Apache-2.0
import type { Screen } from '../shell/screens';

const list = () => import('../screens/Incidents.svelte');

export default [
  { path: '/incidents', load: list, title: 'Incidents', key: 'i' },
  ...['/i/*', '/incidents/*'].flatMap((path): Screen[] => [
    { path, load: () => import('../screens/Room.svelte') },
    { path: `${path}/brief`, load: () => import('../screens/Brief.svelte') },
    { path: `${path}/review`, load: () => import('../screens/Review.svelte') },
  ]),
  { path: '/postmortems', load: () => import('../screens/Postmortems.svelte'), title: 'Post-mortems' },
  { path: '/actions', load: () => import('../screens/ActionItems.svelte'), title: 'Action items' },
  { path: '/drills', load: list, title: 'Drills', under: '/incidents' },
  { path: '/drills/new', load: () => import('../screens/drills/Start.svelte') },
  { path: '/drills/*', load: () => import('../screens/drills/Drill.svelte') },
] satisfies Screen[];
