// SPDX-License-Identifier: Apache-2.0
// The tabs and dialogs of a service that load on demand.
export { default as UsedBy } from './UsedBy.svelte';
export { default as Rules } from './Rules.svelte';
export { default as Runbooks } from '../runbooks/OfService.svelte';
export { default as Deploys } from '../deploys/OfService.svelte';
export { default as Maintenance } from '../maintenance/Schedule.svelte';
export { default as Rename } from './Rename.svelte';
