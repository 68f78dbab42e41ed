// SPDX-License-Identifier: Apache-2.0
// Stores drafts so that no tab loses what was typed in it. A tab replaces or deletes only the draft that it has written
// or restored. If another tab's draft is in its way, that draft is set aside, and returns when this one is gone.
// A form that is opened gets the newest draft, and a tab that is reloaded gets its own.
import { keep, recall } from '../api/store';

const SET_ASIDE = 4; // drafts of one form; a browser's storage is small

const own = new Map<string, string | undefined>(); // by key, as JSON
const loadedAt = location.pathname;

export function recallDraft<T>(key: string, otherwise: T): T {
  const [path, beforeReload] = recall<[string?, T?]>(`${key} in this tab`, []);
  const draft =
    (!own.has(key) && path === loadedAt ? beforeReload : undefined) ?? recall<T | undefined>(key, undefined);
  own.set(key, JSON.stringify(draft));
  return draft ?? otherwise;
}

// Without a value, it deletes the draft. tabOnly is for what must not outlast the tab.
export function keepDraft(key: string, value: unknown, tabOnly = false): void {
  const before = own.get(key),
    text = JSON.stringify(value) as string | undefined;
  if (text === before && !tabOnly) return;
  own.set(key, text);
  keep(`${key} in this tab`, text && !tabOnly ? [location.pathname, value] : undefined, true);
  if (tabOnly) {
    keep(`${key} set aside`, undefined);
    return keep(key, value, true);
  }
  const drafts = [recall<unknown>(key, undefined), ...recall<unknown[]>(`${key} set aside`, [])];
  const others = drafts.filter((draft) => draft !== undefined && ![before, text].includes(JSON.stringify(draft)));
  const [newest, ...rest] = text ? [value, ...others] : others;
  keep(key, newest);
  keep(`${key} set aside`, rest.length ? rest.slice(0, SET_ASIDE) : undefined);
}
