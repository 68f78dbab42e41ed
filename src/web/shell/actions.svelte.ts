// SPDX-License-Identifier: Apache-2.0
// What can be done on the screen. The keys, their help and the palette all come from this one list.
import { untrack } from 'svelte';
import { keep, recall } from '../api/store';

export interface Action {
  label: string; // as on its button: "Acknowledge ALT-7"
  run: () => unknown;
  key?: string; // "a", or "g a" for one after the other
  cli?: string; // the same at a terminal, without "watchfire": "ack 7"
  disabled?: string; // why it cannot be done now: "Needs a quorum". Only menus then show it
  place?: string; // the path of the screen that it opens
}

type Source = () => (Action | false | undefined)[];
let sources = $state.raw<Source[]>([]);

// Offers actions while the calling component is shown. Of two with one key, the later component's counts.
export function offer(source: Source) {
  $effect.pre(() => {
    sources = [source, ...untrack(() => sources)];
    return () => void (sources = sources.filter((other) => other !== source));
  });
}

export const actions = () => sources.flatMap((source) => source()).filter((action) => !!action).filter(({ disabled }) => !disabled);

export const keys = $state({ on: recall('keys', true) });

export function switchKeys() {
  keys.on = !keys.on;
  keep('keys', keys.on);
}

// j and k move the focus along the elements that have data-row.
function move(by: number) {
  const rows = [...document.querySelectorAll<HTMLElement>('[data-row]')];
  const at = rows.findIndex((row) => row.contains(document.activeElement));
  rows[at < 0 ? 0 : at + by]?.focus();
}

let before = '';

export function press(event: KeyboardEvent) {
  const typing = (event.target as Element).closest('input:not([type=checkbox], [type=radio]), textarea, select, dialog');
  if (!keys.on || typing || event.ctrlKey || event.metaKey || event.altKey) return;
  const key = before === 'g' ? `g ${event.key}` : event.key;
  before = key;
  const run = actions().find((action) => action.key === key)?.run ?? { j: () => move(1), k: () => move(-1) }[key];
  if (!run) return;
  event.preventDefault();
  if (!event.repeat || key === 'j' || key === 'k') run();
}
