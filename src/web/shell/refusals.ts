// SPDX-License-Identifier: Apache-2.0
// The server words its refusals for the CLI: with IDs, UTC times and the command that helps. This words them for the
// console. Commands in backticks stay, because only a terminal can do what they do.
import { local } from '../api/time';
import { resourceName, type Kind } from './names.svelte';

const ID = '([a-z0-9][\\w.-]*\\w|\\w)';
const KINDS = 'service|team|schedule|policy|route|probe|heartbeat|provider|silence|stakeholder|webhook|vital';

const PHRASES: [RegExp, string][] = [
  [/^\S+ is the last admin: .*/, 'Watchfire needs at least one admin. Make someone else an admin first'],
  [/already exists: update it, or choose another name$/, 'already has this ID. Choose another ID'],
  [/first: watchfire contact delete \S+$/, 'delete it first'],
  [/add the contact again after: watchfire .*/, 'delete the contact method, and add it again'],
  [/ \(watchfire [^)]*\)/g, ''],
  [/(?:[:.] [Ss]ee|, and see|\. (?:For an admin|If it is yours):|:|,? (?:or )?with) "?watchfire [a-z][^;]*/g, ''],
  [/^ovr-\d+ already requests/, 'Another request already asks for'],
  [/^ovr-\d+/, 'An override'],
  [/^con-\d+/, 'This contact method'],
  [/ con-\d+ of /, ' of '],
];

// An unknown ID stays, so a word that only looks like one does too.
function nameOr(kind: Kind, id: string) {
  const name = resourceName(kind, id.toLowerCase());
  return name === id.toLowerCase() ? id : name;
}

// Reactive, like resourceName().
export const reword = (text: string) =>
  PHRASES.reduce((result, [pattern, words]) => result.replace(pattern, words), text)
    .replace(
      new RegExp(`\\b(${KINDS}) ${ID}`, 'gi'),
      (_, kind: string, id: string) => `${kind} ${nameOr(kind.toLowerCase() as Kind, id)}`,
    )
    .replace(
      new RegExp(`(on call in |overrides in |requests in )${ID}`, 'g'),
      (_, before: string, id: string) => before + nameOr('schedule', id),
    )
    .replace(
      new RegExp(`(^|: |instead of )${ID}(?= (?:is|has|cannot|manages|from) )`, 'gi'),
      (_, before: string, id: string) => before + nameOr('user', id),
    )
    .replace(/\b\d{4}-\d\d-\d\dT[\d:.]+Z/g, (time) => (Date.parse(time) ? local(Date.parse(time)) : time));
