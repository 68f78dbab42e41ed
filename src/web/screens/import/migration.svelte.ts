// SPDX-License-Identifier: Apache-2.0
// The files of a migration and their latest results. They stay in this tab's memory, so that an admin can repair a rule
// and come back.
import type { Replay } from './history';
import type { Preview } from './importer';

class Migration {
  pager = $state('opsgenie');
  dump = $state.raw<File>();
  keys = $state.raw<File>();
  history = $state.raw<File>();
  compared = $state.raw<Preview>();
  replay = $state.raw<Replay>();
  wentLive = $state.raw<string[]>([]); // services whose cards stay, also without a dump
}
export const migration = new Migration();
