// SPDX-License-Identifier: Apache-2.0
// Reads the file of Opsgenie's integration keys. JSON.parse() would accept a repeated name, and its errors quote keys.

const STRING = /"(?:[^"\\\p{Cc}]|\\["\\/bfnrt]|\\u[\da-fA-F]{4})*"/uy;

// Returns the keys by integration, or where and why the text is invalid.
export function parseKeys(text: string): Record<string, string> | string {
  const keys = new Map<string, string>();
  let at = 0;
  function take(token: RegExp): string | undefined {
    while (/\s/.test(text[at] ?? '')) at++;
    token.lastIndex = at;
    const found = token.exec(text)?.[0];
    at += found?.length ?? 0;
    return found;
  }
  const fault = (cause: string): string => `line ${text.slice(0, at).split('\n').length}: ${cause}`;

  if (!take(/\{/y)) return fault('expected {');
  while (!take(/\}/y)) {
    if (keys.size && !take(/,/y)) return fault('expected a comma or }');
    if (keys.size && take(/\}/y)) break; // a comma after the last key
    const name = take(STRING);
    if (!name) return fault('expected a name in double quotes');
    if (keys.has(JSON.parse(name))) return fault('this integration is listed twice');
    if (!take(/:/y)) return fault('expected a colon');
    const key = take(STRING);
    if (!key) return fault('expected a key in double quotes');
    keys.set(JSON.parse(name), JSON.parse(key));
  }
  return take(/\S/y) ? fault('expected the end of the file') : Object.fromEntries(keys);
}
