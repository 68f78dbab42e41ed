// SPDX-License-Identifier: Apache-2.0
// Merges two people's changes of one text, line by line. The CLI's src/cli/incident/text_merge.c gives the same results.
import { diff3Merge } from 'node-diff3';

export interface Conflict {
  mine: string;
  theirs: string;
}
export type Choice = 'mine' | 'theirs' | 'both';

// `side` has replaced the base's lines from `from` to `to` with its own from `from` to `end`.
function changeOf(base: string[], side: string[]) {
  let from = 0,
    to = base.length,
    end = side.length;
  while (from < Math.min(to, end) && base[from] === side[from]) from++;
  for (; from < Math.min(to, end) && base[to - 1] === side[end - 1]; to--) end--;
  return { side, from, to, end };
}

// diff3 also reports changes that only touch, such as two new paragraphs at the end. Both are kept.
function joinTouching(base: string[], myLines: string[], theirLines: string[]): string[] | undefined {
  const mine = changeOf(base, myLines),
    theirs = changeOf(base, theirLines);
  const [first, second] = theirs.to <= mine.from ? [theirs, mine] : [mine, theirs];
  if (first.to > second.from) return undefined;
  return [...first.side.slice(0, first.end), ...base.slice(first.to, second.from), ...second.side.slice(second.from)];
}

// Where both have changed the same lines, the text follows `choice`.
export function merge(
  base: string,
  mine: string,
  theirs: string,
  choice: Choice = 'both',
): { text: string; conflicts: Conflict[] } {
  const conflicts: Conflict[] = [];
  if (base === theirs || mine === theirs) return { text: mine, conflicts };
  if (base === mine) return { text: theirs, conflicts };
  if (!base) return { text: `${theirs}\n\n${mine}`, conflicts };
  const lines = diff3Merge(mine.split('\n'), base.split('\n'), theirs.split('\n')).flatMap(({ ok, conflict }) => {
    if (!conflict) return ok ?? [];
    const { a, o, b } = conflict;
    const joined = joinTouching(o, a, b);
    if (joined) return joined;
    conflicts.push({ mine: a.join('\n'), theirs: b.join('\n') });
    return { mine: a, theirs: b, both: [...b, ...(a.length && b.length ? [''] : []), ...a] }[choice];
  });
  return { text: lines.join('\n'), conflicts };
}
