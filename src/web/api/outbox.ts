// SPDX-License-Identifier: Apache-2.0
// Notes on their way. They are kept with their request ids, so that each arrives once, also after a reload.
import { TRY_MS, explain, passing, reasonOf } from './client';
import { callerName, incidents } from './cluster';
import { pause } from './link';
import { listen } from './live';
import { REMEMBERED_MS } from './outcomes';
import { StoredList, showsPrivate } from './store';
import { clock, wire } from './time';

const RETRY_MS = 3000;

export interface Note {
  requestId: string;
  tabOnly?: boolean;
  incidentId: string;
  text: string;
  at: number;
  refused?: string;
  withoutQuorum?: boolean;
}

export const outbox = new StoredList<Note>();
let busy = false;

// Only a note that has waited carries its time, since the browser's clock may be wrong. The cluster refuses a request ID
// with other content only if it has the note already.
async function send(note: Note): Promise<void> {
  const { requestId, incidentId, text, at, withoutQuorum } = note;
  const dated = clock() - at > RETRY_MS;
  try {
    await incidents.addNote(
      {
        requestId,
        incidentId,
        text,
        withoutQuorum,
        writtenAt: dated ? { ...wire(at), nanos: (at % 1000) * 1e6 } : undefined,
      },
      { signal: dated ? undefined : AbortSignal.timeout(TRY_MS) },
    );
  } catch (error) {
    if (passing(error)) return pause(RETRY_MS);
    if (reasonOf(error) !== 'REQUEST_ID_REUSED') return outbox.put({ ...note, refused: explain(error) });
  }
  outbox.remove(requestId);
}

async function flush() {
  if (busy) return;
  busy = true;
  for (let note; (note = outbox.value.find(({ refused }) => !refused));) {
    if (clock() - note.at > REMEMBERED_MS) outbox.put({ ...note, refused: 'It has waited too long.' });
    else await send(note);
  }
  busy = false;
}

export function sendNote(incidentId: string, text: string) {
  outbox.put({ requestId: crypto.randomUUID(), incidentId, text, at: clock(), tabOnly: showsPrivate() });
  void flush();
}

// Lets a server without a quorum accept a queued note, ahead of the notes that keep waiting.
export function confirmNote(id: string): void {
  const note = { ...outbox.value.find(({ requestId }) => requestId === id)!, withoutQuorum: true };
  outbox.put(note);
  void send(note);
}

listen((event) => {
  if (!event)
    void flush(); // the tab that queued a note may be closed
  else if (outbox.value.some(({ requestId }) => requestId === event.requestId)) outbox.remove(event.requestId);
});
void callerName.then((user) => {
  outbox.open(`outbox ${user}`);
  void flush();
});
