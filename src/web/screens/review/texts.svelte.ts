// SPDX-License-Identifier: Apache-2.0
// A post-mortem's parts as the reader sees them. This browser keeps what was typed until the cluster has it.
import { PostmortemService, type Postmortem } from '$proto/postmortem_pb';
import { client, explain, reasonOf } from '../../api/client';
import { draft } from '../../parts/draft.svelte';
import { partsOf, storedText, type Part } from './parts';

type ByField<T> = Partial<Record<Part['field'], T>>;
export type Texts = ReturnType<typeof textsOf>;

// Call it while a component is created.
export function textsOf(read: () => Postmortem) {
  const { incidentId } = read();
  // What was typed, and the text that it was typed over.
  const { fields: typed } = draft(`review ${incidentId}`, {} as ByField<{ text: string; over: string }>);
  const errors = $state<ByField<string>>({});
  let answered = $state.raw<Postmortem>(); // a save is answered before the post-mortem is read again
  let queue = Promise.resolve();

  const stored = (part: Part) => storedText(answered && answered.revision > read().revision ? answered : read(), part);
  const discard = ({ field }: Part) => {
    delete typed[field];
    delete errors[field];
  };
  const conflicts = (part: Part) => {
    const mine = typed[part.field];
    return !!mine && ![mine.over, mine.text].includes(stored(part));
  };

  $effect(() => {
    for (const part of [...partsOf(false), ...partsOf(true)])
      if (typed[part.field]?.text === stored(part)) discard(part);
  });

  // Until an upgrade from 0.7.0 is finished, only separateVersions keeps this text off the status page.
  async function send({ field, path }: Part) {
    const mine = typed[field];
    if (!mine) return;
    const { text } = mine;
    try {
      ({ postmortem: answered } = await client(PostmortemService).updatePostmortem({
        postmortem: { incidentId, [field]: text, separateVersions: true },
        updateMask: { paths: [path, 'separate_versions'] },
      }));
      mine.over = text;
      delete errors[field];
    } catch (error) {
      if (reasonOf(error) !== 'NOTHING_TO_CHANGE') errors[field] = explain(error);
    }
  }
  const overwrite = (part: Part) => (queue = queue.then(() => send(part)));

  return {
    stored,
    conflicts,
    discard,
    overwrite,
    text: (part: Part) => typed[part.field]?.text ?? stored(part),
    unsaved: (part: Part) => !!typed[part.field] && typed[part.field]?.text !== stored(part),
    error: ({ field }: Part) => errors[field],
    type: (part: Part, text: string) => (typed[part.field] = { text, over: typed[part.field]?.over ?? stored(part) }),
    // Leaves out a part that somebody else has changed.
    async save(...parts: Part[]) {
      for (const part of parts) if (!conflicts(part)) void overwrite(part);
      await queue;
    },
  };
}
