// SPDX-License-Identifier: Apache-2.0
// Notes on their way. They are kept with their request ids, so that each arrives once, also after a reload.
import { explain, passing } from './client';
import { incidents, overview } from './cluster';
import { listen } from './live';
import { Store, keep, recall } from './store';
import { HOUR, clock } from './time';

const TOO_OLD_MS = 12 * HOUR; // the cluster forgets a request id after a day

export interface Note {
  requestId: string;
  incidentId: string;
  text: string;
  at: number;
  refused?: string;
}

export const outbox = new Store<Note[]>([]);
let key = '', busy = false;

// Other tabs write there, too.
function change(how: (notes: Note[]) => Note[]) {
  const notes = how(recall(key, outbox.value));
  keep(key, notes);
  outbox.set(notes);
}

export const forget = (requestId: string) => change((notes) => notes.filter((note) => note.requestId !== requestId));

async function flush() {
  if (busy) return;
  busy = true;
  for (let note; (note = outbox.value.find(({ refused }) => !refused)); ) {
    const { requestId, incidentId, text, at } = note;
    const refuse = (refused: string) => change((notes) => notes.map((n) => (n.requestId === requestId ? { ...n, refused } : n)));
    if (clock() - at > TOO_OLD_MS) refuse('It has waited too long.');
    else await incidents.addNote({ requestId, incidentId, text }).then(() => forget(requestId), (error) => passing(error) || refuse(explain(error)));
  }
  busy = false;
}

export function sendNote(incidentId: string, text: string) {
  change((notes) => [...notes, { requestId: crypto.randomUUID(), incidentId, text, at: clock() }]);
  void flush();
}

listen((event) => outbox.value.some(({ requestId }) => requestId === event?.requestId) && forget(event!.requestId));
overview.subscribe(({ data }) => {
  if (key || !data?.caller) return;
  key = `outbox ${data.caller.name}`;
  outbox.set(recall(key, []));
  void flush();
});
