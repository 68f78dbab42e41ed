// SPDX-License-Identifier: Apache-2.0
// Unsaved text that several tabs can hold at once. Each editor stores its draft under a key of its own, and holds
// the lock with that name. When it closes, another editor gets the lock, and takes over what it has left.
import { untrack } from 'svelte';
import { keep, recall, showsPrivate } from '../../api/store';
import { me } from '../../shell/who.svelte';

function storedKeys(): string[] {
  try {
    return [...Object.keys(localStorage), ...Object.keys(sessionStorage)];
  } catch {
    return []; // the browser refuses to store
  }
}

// Call it while a component is created. `adopted` is called with the fields that came from a closed editor.
// `closing` may change the draft until its promise settles.
export function tabDraft<K extends string, V>(
  name: string,
  adopted: (fields: K[]) => void,
  closing: () => Promise<void>,
) {
  type Fields = Partial<Record<K, V>>;
  const prefix = `draft ${me.name} ${name} `,
    own = `${prefix}${Math.random()}`;
  const fields = $state<Fields>({});
  const seen = [own],
    inherited: string[] = [];
  const stop = new AbortController();
  const locks = navigator.locks as LockManager | undefined; // an insecure origin has none, and cannot save either
  let release: () => void;
  const released = new Promise<void>((resolve) => (release = resolve));

  // Release 0.8.0 stored one draft for all tabs, under the prefix without its space.
  const isDraft = (key: string) => `${key} `.startsWith(prefix);
  // Tells without waiting for a lock whether any tab has, or has left, text for that field.
  const isKept = (field: K) => storedKeys().some((key) => isDraft(key) && recall<Fields>(key, {})[field]);
  const store = (key: string, draft: Fields) =>
    keep(key, Object.keys(draft).length ? draft : undefined, showsPrivate());

  // A field that has unsaved text here stays in the other draft, until this one's is saved.
  function adopt() {
    for (const key of stop.signal.aborted ? [] : inherited) {
      const left = recall<Fields>(key, {});
      const free = (Object.keys(left) as K[]).filter((field) => !fields[field]);
      if (!free.length) continue;
      for (const field of free) {
        fields[field] = left[field];
        delete left[field];
      }
      store(own, fields);
      store(key, left);
      adopted(free);
    }
  }

  function awaitDraft(key: string | null) {
    if (!me.responds || !key || !isDraft(key) || seen.includes(key)) return;
    seen.push(key);
    const inherit = () => {
      inherited.push(key);
      adopt();
      return released;
    };
    locks?.request(key, { signal: stop.signal }, inherit).catch(() => {});
  }

  $effect(() => store(own, fields));
  $effect(() => {
    locks?.request(own, () => released).catch(() => {});
    untrack(() => storedKeys().forEach(awaitDraft));
    addEventListener('storage', ({ key }) => awaitDraft(key), { signal: stop.signal });
    return () => {
      stop.abort();
      void closing().finally(() => {
        store(own, fields);
        release();
      });
    };
  });
  return { fields, adopt, isKept };
}
