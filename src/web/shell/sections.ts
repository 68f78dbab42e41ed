// SPDX-License-Identifier: Apache-2.0
// The entries of the sidebar. The screens of each entry are in routes/ID.ts.
import type { IconName } from '../parts/icons';
import type { Screen } from './screens';
import { me } from './who.svelte';

// The first TABS entries also form the tab bar on phones.
export const TABS = 4;
export const sections: { id: string; title: string; icon: IconName; group: number }[] = [
  { id: 'dashboard', title: 'Dashboard', icon: 'dashboard', group: 0 },
  { id: 'alerts', title: 'Alerts', icon: 'bell', group: 0 },
  { id: 'incidents', title: 'Incidents', icon: 'flame', group: 0 },
  { id: 'oncall', title: 'On-call', icon: 'calendar', group: 0 },
  { id: 'services', title: 'Services', icon: 'box', group: 1 },
  { id: 'status', title: 'Status page', icon: 'globe', group: 1 },
  { id: 'reports', title: 'Reports', icon: 'chart', group: 1 },
  { id: 'settings', title: 'Settings', icon: 'settings', group: 2 },
];

export const permitted = ({ needs }: Screen) => !needs || me[needs];

// True if the viewer's navigation has a link to the screen.
export const listed = (screen: Screen): boolean =>
  !!screen.title && !screen.under && permitted(screen) && (!screen.audience || me[screen.audience]);
