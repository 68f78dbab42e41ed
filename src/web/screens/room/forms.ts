// SPDX-License-Identifier: Apache-2.0
// The forms that are loaded when somebody starts to write.
export { default as Post } from './Post.svelte';
export { default as Sitrep } from './Sitrep.svelte';
