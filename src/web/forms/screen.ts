// SPDX-License-Identifier: Apache-2.0
import type { Component } from 'svelte';
import type { Named, Resource } from './resource';
import ResourceScreen from './ResourceScreen.svelte';

// The screen for PATH, PATH/new, PATH/NAME and PATH/NAME/edit: a declaration's default export.
export const screen =
  <M extends Named>(resource: Resource<M>): Component<Record<string, never>> =>
  (internals) =>
    ResourceScreen(internals, { resource });
