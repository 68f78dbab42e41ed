// SPDX-License-Identifier: Apache-2.0
import type { Screen } from '../shell/screens';

// The routes of a declared resource, given the route of its list.
export const resourceRoutes = (list: Screen): Screen[] => [
  list,
  ...['/*', '/*/edit'].map((rest) => ({ path: list.path + rest, load: list.load, section: list.section })),
];
