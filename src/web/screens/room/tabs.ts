// SPDX-License-Identifier: Apache-2.0
// The tabs that are loaded when somebody leaves the timeline.
export { default as Deploys } from '../deploys/OfIncident.svelte';
export { default as Customers } from './Customers.svelte';
export { default as Posts } from './Posts.svelte';
export { default as Support } from './Support.svelte';
export { default as Tasks } from './TasksTab.svelte';
