// SPDX-License-Identifier: Apache-2.0
// The edit behind a Questionnaire that changes something stored.
import { revisionOf } from '../api/client';
import { DAY } from '../api/time';
import { lines } from '../api/words';
import { IncidentEdit, type Version } from '../forms/incidentEdit.svelte';
import type { Edits, Field, Questionnaire } from './Questions.svelte';

type Answers = Record<number, string>; // by the field's position

// The usual versions of a dialog: the answers for a record on the screen, and for the same record as it is now.
export function versions<R extends object>(
  record: R,
  read: () => Promise<R | undefined>,
  answersOf: (record: R) => string[],
): Omit<Edits, 'save'> {
  const versionOf = (one: R): Version<string[]> => ({ value: answersOf(one), revision: revisionOf(one) });
  // The server explains why a record is gone, when the write is no longer checked.
  const gone = { value: answersOf(record), revision: 0n };
  return { stored: versionOf(record), reload: () => read().then((now) => (now ? versionOf(now) : gone)) };
}

const isList = ({ type }: Field): boolean => type === 'groups' || type === 'services';

export function editOf({ title, fields }: Questionnaire, edits: Edits, answers: () => string[]): IncidentEdit<Answers> {
  const byPosition = ({ value, revision }: Version<string[]>): Version<Answers> => ({ value: { ...value }, revision });
  return new IncidentEdit({
    stored: byPosition(edits.stored),
    proposed: Object.fromEntries(fields.flatMap(({ value }, i) => (value === undefined ? [] : [[i, value]]))),
    reload: async () => byPosition(await edits.reload(...answers())),
    shown(key) {
      const field = fields[+key],
        choice = (answer: string): string | undefined => field.choices?.find(([value]) => value === answer)?.[1];
      const text = (answer: string): string =>
        choice(answer) ?? (isList(field) ? lines(answer).join(', ') : `${answer ?? ''}`);
      return { label: field.label, text };
    },
    sets: fields.flatMap((field, i) => (isList(field) ? `${i}` : [])),
    draft: `dialog ${location.pathname.split('/')[2] ?? ''} ${title}`,
    draftMs: DAY,
  });
}
