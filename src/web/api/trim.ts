// SPDX-License-Identifier: Apache-2.0
// Removes the spaces and invisible characters that come with a pasted value, in every one-line input of the console.
// An input with the attribute data-exact keeps them.

export const trim = (text: string) =>
  text.replace(/^[\s\u200b-\u200f\u202a-\u202e\u2060-\u2069]+|[\s\u200b-\u200f\u202a-\u202e\u2060-\u2069]+$/g, '');

// A browser reports the change before it validates and submits the form.
export function trimInput({ target }: Event) {
  if (!(target instanceof HTMLInputElement) || 'exact' in target.dataset) return;
  const value = trim(target.value);
  if (value === target.value || !/text|password|tel|url|email/.test(target.type)) return;
  target.value = value;
  target.dispatchEvent(new Event('input', { bubbles: true }));
}
