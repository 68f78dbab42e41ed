// SPDX-License-Identifier: Apache-2.0
// Finds what depends on a resource.
import { AlertService } from '$proto/alert_pb';
import { ConfigService, type Dependent } from '$proto/config_pb';
import { nouns } from '$proto/kind_nouns';
import type { ResourceKind } from '$proto/kind_paths';
import { ConfigChangedSchema } from '$proto/log_pb';
import { client } from '../api/client';
import { count, word } from '../api/words';
import { resourceName, type Kind } from '../shell/names.svelte';
import { PAGE_SIZE } from './pages';
import { kindPath, type Cell } from './resource';

// The text is a getter, so that the cell shows the display name when it arrives.
function link({ kind, name }: Dependent): Cell {
  return {
    get text() {
      return resourceName(kind as Kind, name);
    },
    note: word((nouns[kind as ResourceKind] ?? kind).toUpperCase()),
    href: kindPath(kind as Kind, name),
  };
}

// One page is enough to read: an escalation policy may serve thousands of services.
export async function referencesTo(kind: string, name: string, exceptKind = ''): Promise<Cell[]> {
  const { dependents, nextPageToken } = await client(ConfigService).listDependents({
    kind: kind.replace(/[A-Z]/g, '_$&').toLowerCase(),
    name,
    pageSize: PAGE_SIZE,
  });
  return [
    ...dependents.filter((one) => one.kind !== exceptKind).map(link),
    ...(nextPageToken ? [{ text: 'And more', note: `Showing the first ${dependents.length}` }] : []),
  ];
}

// What prevents a deletion, as links.
export async function dependentsOf(kind: string, name: string): Promise<Cell[]> {
  const detached = kind === 'schedule' ? kind : ''; // its followers
  const blocking = kind in ConfigChangedSchema.field ? await referencesTo(kind, name, detached) : [];
  if (kind !== 'service') return blocking;
  const open = await client(AlertService).listAlerts({ service: name, open: true });
  const text = `${open.nextPageToken ? 'More than ' : ''}${count(open.alerts.length, 'open alert')}`;
  if (open.alerts.length) blocking.unshift({ text, note: 'Resolve first', href: `/alerts?service=${name}` });
  return blocking;
}
