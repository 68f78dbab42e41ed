// SPDX-License-Identifier: Apache-2.0
// A draft for customers and what the cluster's check has found in it.
import type { DraftFinding } from '$proto/common_pb';

// The text in pieces; each second one is a finding's. The check counts bytes.
export function pieces(text: string, findings: DraftFinding[]) {
  const bytes = new TextEncoder().encode(text), cuts = [0];
  for (const { start, length } of findings) if (start >= cuts.at(-1)!) cuts.push(start, start + length);
  return cuts.map((from, i) => new TextDecoder().decode(bytes.subarray(from, cuts[i + 1])));
}

// Where a clause ends and another begins. A bare comma or "and" may only join the names of what fails.
const JOINT = /[;:]\s+|\s[-–—]\s|,?\s+(?:because|due to|owing to|as a result of|after|but|so|which)\b\s*|(?:,|,?\s+and)\s+(?=(?:we|it|they|this|will|should|caused|probably|likely)\b)/gi;
const OPENING = /^(?:because|due to|owing to|as|since|after)\b[^]*?,\s+/i;

// Puts a better sentence in the place of the clause that holds the finding. The other clauses stay: they say what fails.
// Returns the whole text, and what has become of that sentence.
export function rewrite(text: string, finding: DraftFinding, better: string) {
  const [before, found, after] = pieces(text, [finding]);
  const from = /^[^]*(?:[.!?]\s|\n)\s*/.exec(before)?.[0].length ?? 0;
  const to = before.length + found.length + (/[.!?]$/.test(found) ? 0 : /^[^]*?(?:[.!?](?=\s|$)|(?=\n)|$)/.exec(after)![0].length);
  const old = text.slice(from, to), start = before.length - from, end = start + found.length;
  const joints = [...old.matchAll(JOINT)], opening = OPENING.exec(old)?.[0].length ?? 0;
  const next = joints.find(({ index, 0: joint }) => index >= end && /;|\b(so|but)\b/.test(joint));
  const head = old.slice(0, joints.findLast(({ index }) => index <= start)?.index ?? 0);
  const tail = opening >= end ? old.slice(opening) : next ? old.slice(next.index + next[0].length) : '';
  const kept = [head, tail].filter((clause) => /\S\s+\S/.test(clause)).map((clause) => clause[0].toUpperCase() + clause.slice(1).replace(/[^.!?]$/, '$&.'));
  const sentences = [...kept, better].join(' ');
  return { text: text.slice(0, from) + sentences + text.slice(to), sentences };
}
