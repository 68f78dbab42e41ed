// SPDX-License-Identifier: Apache-2.0
// What screens load once they have an outage to show.
export { default as OfAlert } from './OfAlert.svelte';
export { default as OfBrief } from './OfBrief.svelte';
export { default as OfIncident } from './OfIncident.svelte';
