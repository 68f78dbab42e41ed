// SPDX-License-Identifier: Apache-2.0
import type { Screen } from '../shell/screens';
import type { SectionId } from '../shell/sections';

// The routes of a declared resource: its list, and the screens below it.
export const resourceRoutes = (
  path: string,
  section: SectionId,
  title: string,
  order: number,
  load: Screen['load'],
  key?: string,
): Screen[] => [
  { path, load, section, title, order, key },
  ...['/*', '/*/edit'].map((rest) => ({ path: path + rest, load, section })),
];
