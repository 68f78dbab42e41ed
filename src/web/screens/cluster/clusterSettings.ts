// SPDX-License-Identifier: Apache-2.0
// The cluster's settings, and what is in effect on the answering server.
import { SettingsService } from '$proto/settings_pb';
import { client } from '../../api/client';
import { query } from '../../api/live';
import { changes } from '../../api/words';

export const settingsService = client(SettingsService);

// A server puts a change into effect shortly after its event, and reloads its own file without an event.
export const settings = query(() => settingsService.getSettings({}), changes('settings', 'service'), 5000);
