// SPDX-License-Identifier: Apache-2.0
// The screens. Each is loaded when it is first shown. Their paths are rows of api/http/pages.c, too.
import type { Component } from 'svelte';

export interface Screen {
  path: string; // a star is one part, which the screen gets as its property `name`
  load: () => Promise<{ default: Component<{ name: string }> | Component<Record<string, never>> }>;
  title?: string; // the palette offers it
  key?: string; // g and this letter lead there
  bar?: 'always' | 'wide'; // it stands in the bar on top: also on phones, or not
}

export const screens: Screen[] = [
  { path: '/', load: () => import('../screens/Now.svelte'), title: 'Now', key: 'n', bar: 'always' },
  { path: '/i/*', load: () => import('../screens/Room.svelte') },
  { path: '/i/*/brief', load: () => import('../screens/Brief.svelte') },
  { path: '/i/*/review', load: () => import('../screens/Review.svelte') },
  { path: '/alerts', load: () => import('../screens/Alerts.svelte'), title: 'Alerts', key: 'a', bar: 'always' },
  { path: '/alerts/*', load: () => import('../screens/Alert.svelte') },
  { path: '/oncall', load: () => import('../screens/OnCall.svelte'), title: 'On call', key: 'o', bar: 'always' },
  { path: '/oncall/*', load: () => import('../screens/Schedule.svelte') },
  { path: '/services', load: () => import('../screens/Services.svelte'), title: 'Services', key: 's', bar: 'wide' },
  { path: '/services/*', load: () => import('../screens/Service.svelte') },
  { path: '/reports', load: () => import('../screens/Reports.svelte'), title: 'Reports', key: 'r', bar: 'wide' },
  { path: '/cluster', load: () => import('../screens/Cluster.svelte'), title: 'Cluster', key: 'c', bar: 'wide' },
  { path: '/me', load: () => import('../screens/Me.svelte'), title: 'Me', key: 'm' },
];

export function screenAt(path: string) {
  for (const screen of screens) {
    const found = new RegExp(`^${screen.path.replace('*', '([^/]+)')}$`).exec(path);
    if (found) return { screen, name: decodeURIComponent(found[1] ?? '') };
  }
}
