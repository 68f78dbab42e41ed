// SPDX-License-Identifier: Apache-2.0
// A draft for customers and what the cluster's check has found in it.
import type { DraftFinding } from '$proto/common_pb';

// The text in pieces; each second one is a finding's. The check counts bytes.
export function pieces(text: string, findings: DraftFinding[]) {
  const bytes = new TextEncoder().encode(text), cuts = [0];
  for (const { start, length } of findings) if (start >= cuts.at(-1)!) cuts.push(start, start + length);
  return cuts.map((from, i) => new TextDecoder().decode(bytes.subarray(from, cuts[i + 1])));
}

// Puts a better sentence in the place of the one that holds the finding.
export function rewrite(text: string, finding: DraftFinding, better: string) {
  const [before, , after] = pieces(text, [finding]);
  const kept = /^[^]*(?:[.!?]\s|\n)\s*/.exec(before)?.[0] ?? '';
  const rest = /[.!?]$/.test(finding.text) ? after : after.replace(/^[^]*?(?:[.!?](?=\s|$)|(?=\n)|$)/, '');
  return kept + better + rest;
}
