// SPDX-License-Identifier: Apache-2.0
// Derives a resource's ID from its name.
import { readNames, type Kind } from '../shell/names.svelte';

export const ID_MAX = 63;
const TRIED_AT_ONCE = 20;

// Latin letters that Unicode does not decompose, Cyrillic and Greek. Each letter is followed by its spelling.
const SPELLINGS = `ßss æae œoe øo łl đd ðd þth ıi ħh
  аa бb вv гg ґg дd ђdj еe єye жzh зz иi іi јj кk лl љlj мm нn њnj оo пp рr сs тt ћc уu фf хkh цts чch џdz шsh щshch
  ъ ыy ь эe юyu яya αa βv γg δd εe ζz ηi θth ιi κk λl μm νn ξx οo πp ρr σs ςs τt υy φf χch ψps ωo`;
const spelling = new Map(SPELLINGS.split(/\s+/).map((entry) => [entry[0], entry.slice(1)]));

// "Zürich DB" becomes "zurich-db". Empty if the text has no letter or digit that an ID can spell.
export const slug = (text: string) =>
  text
    .normalize('NFKD')
    .toLowerCase()
    .replace(/[\p{M}'’]/gu, '')
    .replace(/\p{L}/gu, (letter) => spelling.get(letter) ?? letter)
    .replace(/[^a-z0-9_.]+/g, '-')
    .replace(/^[-_.]+/, '')
    .slice(0, ID_MAX)
    .replace(/[-_.]+$/, '');

const checksum = (text: string) => [...text].reduce((sum, c) => (sum * 31 + c.codePointAt(0)!) % 36 ** 6, 0);

// The nth ID for a name: "checkout", "checkout-2". A name such as "支付" gets an ID such as "id-hp3f".
export function idFor(name: string, n = 1) {
  const suffix = n > 1 ? `-${n}` : '';
  const base = slug(name) || (name.trim() && `id-${checksum(name.trim()).toString(36)}`);
  return base && base.slice(0, ID_MAX - suffix.length) + suffix;
}

// False once the user has typed an ID of their own.
export const followsName = (id: string, name: string) =>
  !id || id === idFor(name) || id === idFor(name, Number(/-(\d+)$/.exec(id)?.[1]));

// Finds the first ID for a name that no resource of these kinds has, and whether one already has the name itself.
export async function freeId(kinds: Kind[], name: string) {
  let nameTaken = false;
  for (let first = 1; ; first += TRIED_AT_ONCE) {
    const ids = Array.from({ length: TRIED_AT_ONCE }, (_, i) => idFor(name, first + i));
    const holders = await readNames(ids.flatMap((id) => kinds.map((kind) => `${kind}/${id}`)));
    const id = ids.find((_, i) => !holders.slice(i * kinds.length, (i + 1) * kinds.length).some(Boolean));
    nameTaken ||= holders.some((holder, i) => i % kinds.length === 0 && holder === name.trim());
    if (id !== undefined) return { id, nameTaken };
  }
}
