// SPDX-License-Identifier: Apache-2.0
// A post-mortem's parts as the reader sees them. What is typed is saved after a pause, and this browser
// keeps it until the cluster has it.
// A save names the revision on which it is based. If the cluster refuses that, the newer text is merged in first.
import { untrack } from 'svelte';
import { on } from 'svelte/events';
import { PostmortemService, type Postmortem } from '$proto/postmortem_pb';
import { client, explain, passing, reasonOf, visible } from '../../api/client';
import { listen } from '../../api/live';
import { merge, type Choice, type Conflict } from './merge';
import { partsOf, publicTitle, storedText, type Part } from './parts';
import { tabDraft } from './tabDraft.svelte';

type ByField<T> = Partial<Record<Part['field'], T>>;
export type Texts = ReturnType<typeof textsOf>;

interface Typed {
  text: string;
  over: string; // the stored text on which it is based
  // A save without an answer. Repeating exactly this request tells whether the cluster has it.
  sent?: { text: string; revision: string; requestId: string };
}

const TRIES = 10;
// Each save is an entry in the history, with the part's whole text. So typing is saved after a pause, but with a gap
// between two saves, and after the longest wait also without a pause.
const PAUSE_MS = 2000,
  GAP_MS = 10_000,
  LONGEST_WAIT_MS = 30_000;
const allParts = [...partsOf(false), ...partsOf(true)];

// Call it while a component is created.
export function textsOf(read: () => Postmortem) {
  const { incidentId } = read();
  const service = client(PostmortemService);
  const {
    fields: typed,
    adopt,
    isKept,
  } = tabDraft<Part['field'], Typed>(
    `review ${incidentId}`,
    (fields) => void save(...allParts.filter(({ field }) => fields.includes(field))),
    saveAll,
  );
  const errors = $state<ByField<string>>({});
  const conflicts = $state<ByField<Conflict[]>>({});
  let answered = $state.raw<Postmortem>(); // a save is answered before the post-mortem is read again
  let queue = Promise.resolve();
  let timer: ReturnType<typeof setTimeout> | undefined,
    typingSince = 0,
    autosavedAt = -Infinity;

  const latest = () => (answered && answered.revision > read().revision ? answered : read());
  const stored = (part: Part) => storedText(latest(), part);
  const unsaved = (part: Part) => !!typed[part.field] && typed[part.field]?.text !== stored(part);
  const discard = ({ field }: Part) => {
    delete typed[field];
    delete errors[field];
    delete conflicts[field];
  };

  // A title has one line, so two titles always conflict.
  function merged(part: Part, { over, text }: Typed, choice?: Choice) {
    const theirs = stored(part);
    if (part !== publicTitle || over === theirs || over === text || text === theirs)
      return merge(over, text, theirs, choice);
    return { text: choice === 'theirs' ? theirs : text, conflicts: [{ mine: text, theirs }] };
  }

  // Shows a conflict as soon as the other text arrives.
  for (const part of allParts) {
    const theirs = $derived(stored(part));
    $effect(() => {
      void theirs;
      untrack(() => {
        const mine = typed[part.field];
        if (mine && !mine.sent) conflicts[part.field] = merged(part, mine).conflicts;
      });
    });
  }

  // Bases the typed text on the latest revision. Returns undefined if there is nothing to send, or a conflict.
  function prepare(part: Part, mine: Typed): Typed['sent'] {
    const result = merged(part, mine);
    conflicts[part.field] = result.conflicts;
    if (result.conflicts.length) return undefined;
    mine.text = result.text;
    mine.over = stored(part);
    if (mine.text === mine.over) return void discard(part);
    return { text: mine.text, revision: `${latest().revision}`, requestId: crypto.randomUUID() };
  }

  // Until an upgrade from 0.7.0 is finished, only separateVersions keeps this text off the status page.
  async function update({ field, path }: Part, { text, revision, requestId }: NonNullable<Typed['sent']>) {
    const response = await service.updatePostmortem({
      requestId,
      postmortem: { incidentId, revision: BigInt(revision), [field]: text, separateVersions: true },
      updateMask: { paths: [path, 'separate_versions'] },
    });
    answered = response.postmortem;
  }

  async function send(part: Part) {
    const { field } = part;
    for (let tries = 1, mine; (mine = typed[field]); tries++) {
      const repeated = !!mine.sent;
      const sent = (mine.sent ??= prepare(part, mine));
      if (!sent) return void delete errors[field];
      try {
        await update(part, sent);
        mine.over = visible(sent.text);
        mine.sent = undefined;
        delete errors[field];
        if (mine.text === sent.text) discard(part);
        if (!repeated) return;
      } catch (error) {
        if (passing(error))
          return void (errors[field] = 'This browser keeps your text, and saves it when the cluster answers.');
        mine.sent = undefined;
        const stale = reasonOf(error) === 'STALE_REVISION' && tries < TRIES;
        if (!stale && (!repeated || mine.text === sent.text)) return void (errors[field] = explain(error));
        answered = (await service.getPostmortem({ incidentId }).catch(() => undefined))?.postmortem ?? answered;
      }
    }
  }

  function save(...parts: Part[]): Promise<void> {
    for (const part of parts) queue = queue.then(() => send(part)).then(adopt);
    return queue;
  }

  function saveAll(): Promise<void> {
    clearTimeout(timer);
    timer = undefined;
    return save(...allParts.filter(({ field }) => typed[field]));
  }

  function saveSoon() {
    const now = performance.now();
    if (!timer) typingSince = now;
    const due = Math.min(Math.max(now + PAUSE_MS, autosavedAt + GAP_MS), typingSince + LONGEST_WAIT_MS);
    clearTimeout(timer);
    timer = setTimeout(() => {
      autosavedAt = performance.now();
      void saveAll();
    }, due - now);
  }

  // Saves what a lost connection has left.
  $effect(() =>
    listen((event) => void (!event && save(...allParts.filter(({ field }) => typed[field]?.sent || errors[field])))),
  );

  // A colleague could publish without text that only this browser has. A phone gives no warning, but hides the page first.
  $effect(() => on(document, 'visibilitychange', () => document.hidden && void saveAll()));
  $effect(() =>
    on(window, 'beforeunload', (event) => {
      if (allParts.some(unsaved)) event.preventDefault();
      void saveAll();
    }),
  );

  return {
    latest,
    stored,
    save,
    conflicts: ({ field }: Part) => conflicts[field] ?? [],
    text: (part: Part) => typed[part.field]?.text ?? stored(part),
    unsaved,
    kept: ({ field }: Part) => isKept(field),
    error: ({ field }: Part) => errors[field],
    type(part: Part, text: string) {
      const mine = typed[part.field];
      if (mine) mine.text = text;
      else typed[part.field] = { text, over: stored(part) };
      saveSoon();
    },
    resolve(part: Part, choice: Choice): Promise<void> {
      const mine = typed[part.field];
      if (mine) Object.assign(mine, { text: merged(part, mine, choice).text, over: stored(part) });
      return save(part);
    },
  };
}
