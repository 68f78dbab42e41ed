// SPDX-License-Identifier: Apache-2.0
import type { Component } from 'svelte';
import { nouns } from '$proto/kind_nouns';
import { paths, type ResourceKind } from '$proto/kind_paths';
import type { Named, Resource } from './resource';
import ResourceScreen from './ResourceScreen.svelte';

// The screen for PATH, PATH/new, PATH/NAME and PATH/NAME/edit: a declaration's default export.
export function screen<M extends Named>(
  declared: Omit<Resource<M>, 'path' | 'noun'> & { path?: string; noun?: string },
): Component<Record<string, never>> & { resource: Resource<M> } {
  const kind = declared.schema.name.replace(/\B[A-Z]/g, '_$&').toLowerCase() as ResourceKind;
  const resource = { path: paths[kind], noun: nouns[kind], ...declared };
  const component: Component<Record<string, never>> = (internals) => ResourceScreen(internals, { resource });
  return Object.assign(component, { resource });
}
