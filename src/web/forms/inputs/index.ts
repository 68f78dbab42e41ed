// SPDX-License-Identifier: Apache-2.0
// The component for each kind of field.
import choice from './Choice.svelte';
import duration from './Duration.svelte';
import file from './File.svelte';
import hours from './Hours.svelte';
import matchers from './Matchers.svelte';
import number from './Number.svelte';
import secret from './Secret.svelte';
import text from './Text.svelte';
import time from './Time.svelte';
import tokens from './Tokens.svelte';

export const inputs = {
  choice,
  duration,
  file,
  hours,
  id: text,
  list: tokens,
  matchers,
  number,
  reference: tokens,
  secret,
  text,
  time,
};
