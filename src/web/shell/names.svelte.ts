// SPDX-License-Identifier: Apache-2.0
// The display names of resources. Only the names that are shown are read, many in one request.
import type { ResourceKind } from '$proto/kind_paths';
import { NameService } from '$proto/name_pb';
import { client, passing } from '../api/client';
import { listen } from '../api/live';
import { changesRoles } from '../api/words';

export type Kind = ResourceKind | 'incident' | 'integration' | 'user';

const BATCH = 500; // the API's limit
const REFRESH_MS = 500,
  RETRY_MS = 5000;

// All keys are "KIND/ID".
let names = $state.raw<Record<string, string>>({});
let asked: Record<string, boolean> = {};
const wanted: string[] = [];
let loading: Promise<void> | undefined, timer: ReturnType<typeof setTimeout> | undefined;

// For each "KIND/ID" its display name, or '' if there is no such resource.
export const readNames = async (resources: string[]) =>
  (await client(NameService).getDisplayNames({ resources })).displayNames;

// The names stay visible. Whatever still shows one asks for it again.
function expire(afterMs: number) {
  timer ??= setTimeout(() => {
    timer = undefined;
    asked = {};
    names = { ...names };
  }, afterMs);
}

async function load() {
  await Promise.resolve(); // the rest of the screen joins the batch
  for (let batch; (batch = wanted.splice(0, BATCH)).length;)
    try {
      const found = await readNames(batch);
      names = { ...names, ...Object.fromEntries(batch.map((key, i) => [key, found[i]])) };
    } catch (error) {
      if (passing(error)) expire(RETRY_MS);
    }
  loading = undefined;
}

listen((event) => {
  if (!event || ['config', 'updated', 'redactionJob'].includes(event.what.case!) || changesRoles(event))
    expire(REFRESH_MS);
});

// A resource's display name, which updates the template or $derived that reads it. The ID stands in until the name
// has arrived, and for a resource that no longer exists. An integration's ID would tell the reader nothing.
export function resourceName(kind: Kind, id = '') {
  const key = `${kind}/${id}`;
  if (id && !asked[key]) {
    asked[key] = true;
    wanted.push(key);
    loading ??= load();
  }
  return (names[key] || id).replace(/^key-\d+$/, 'Integration');
}

// For text that is built only once, such as a file: call resourceName(), await this, and call it again.
// Undefined if all names are there.
export const pendingNames = () => loading;
