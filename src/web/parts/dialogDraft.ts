// SPDX-License-Identifier: Apache-2.0
// Keeps the text and the menu choices of a dialog that an outage has kept from being sent.
import { showsPrivate } from '../api/store';
import { DAY, clock } from '../api/time';
import { me } from '../shell/who.svelte';
import { keepDraft, recallDraft } from './storedDrafts';

// Not passwords, searches or typed confirmations.
const FIELDS = 'textarea, select, input:is(:not([type]), [type=url]):not([role], [pattern])';

// Call it when the dialog has opened. It fills in an earlier draft of the same dialog about the same thing.
export function dialogDraft(dialog: HTMLElement, title: string) {
  const fields = [...dialog.querySelectorAll<HTMLInputElement>(FIELDS)];
  const values = () => fields.map(({ value }) => value);
  const key = `dialog ${me.name} ${location.pathname.split('/')[2] ?? ''} ${title} ${values()}`;
  const [at, saved] = recallDraft<[number, string[]]>(key, [0, []]);
  const restored = clock() - at < DAY;
  if (restored)
    fields.forEach((field, i) => {
      field.value = saved[i];
      for (const type of ['input', 'change']) field.dispatchEvent(new Event(type, { bubbles: true }));
    });
  const onPrivateScreen = showsPrivate();
  const storeDraft = (wanted: boolean) =>
    keepDraft(key, wanted ? [clock(), values()] : undefined, onPrivateScreen || showsPrivate(dialog));
  return fields.length ? { restored, storeDraft } : undefined;
}
