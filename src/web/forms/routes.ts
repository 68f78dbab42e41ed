// SPDX-License-Identifier: Apache-2.0
import type { Listing, Screen } from '../shell/screens';

// The routes of a declared resource: its list, and the screens below it.
export const resourceRoutes = (path: string, load: Screen['load'], listing?: Listing): Screen[] => [
  { path, load, ...listing },
  ...['/*', '/*/edit'].map((rest) => ({ path: path + rest, load })),
];
