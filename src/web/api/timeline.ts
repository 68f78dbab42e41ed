// SPDX-License-Identifier: Apache-2.0
// The events of one incident, oldest first: the newest at once, earlier ones on request, new ones as they come.
import { PagerAction } from '$proto/alert_pb';
import type { TimelineLine } from '$proto/incident_pb';
import type { Event } from '$proto/log_pb';
import { explain } from './client';
import { isRefusal } from './errors';
import { backOff } from './link';
import { listen, log } from './live';
import { track } from './reads';
import { Store } from './store';
import { moment } from './time';

const PAGE = 200; // decoding and drawing one page takes a few frames at most

// Each step of a page is on the ledger of its alert.
const routine = [
  PagerAction.ATTEMPT,
  PagerAction.SENT,
  PagerAction.DELIVERED,
  PagerAction.CANCELLED,
  PagerAction.HELD,
  PagerAction.LIMIT_EXCEEDED,
];
const worthALine = ({ what }: Event) => what.case !== 'pager' || !routine.includes(what.value.action);

// A note with its own time, a queued note, and what a server did without a quorum, reach the log later than they happened.
export function happenedAt(row: Event | TimelineLine) {
  const { what, noQuorum } = row as Partial<Event>;
  return moment(
    (what?.case === 'note' && (what.value.happenedAt ?? what.value.writtenAt)) ||
      (what?.case === 'pager' && what.value.spooledAt) ||
      noQuorum?.acceptedAt ||
      row.at,
  );
}

// The numbers of events that are corrected. It is the same set until they change, so no line is drawn again.
let corrected = new Set<bigint>();
export function correctedAmong(events: Event[]) {
  const found = new Set(events.flatMap(({ what }) => (what.case === 'correction' ? [what.value.seq] : [])));
  if (found.size !== corrected.size || [...found].some((seq) => !corrected.has(seq))) corrected = found;
  return corrected;
}

export class Timeline extends Store<{ events: Event[]; cut: boolean; loaded: boolean }> {
  #whole?: bigint; // no event is missing between #oldest and this one
  #oldest = 0n;
  #active = false;
  #work = Promise.resolve();

  constructor(private incidentId: string) {
    super({ events: [], cut: false, loaded: false }, () => {
      const stop = listen((event) => {
        if (!event) this.#inTurn(() => this.#catchUp());
        else if (event.incidentId === incidentId) this.#add([event]);
        if (event?.pins.length) this.#inTurn(() => this.#reread(new Set(event.pins.map(({ seq }) => seq))));
      });
      this.#active = true;
      if (!this.value.loaded) track(this, { state: 'loading' });
      this.#inTurn(() => this.#catchUp());
      return () => {
        this.#active = false;
        track(this);
        stop();
      };
    });
  }

  refresh(): void {
    this.#inTurn(() => this.#catchUp());
  }

  // Loads so many earlier events, or all that there are.
  earlier(count: number) {
    for (let left = count; left > 0; left -= PAGE)
      this.#inTurn(async () => void (this.value.cut && (await this.#pageBack())));
  }

  // A refusal is left to the screen's other read, which gets it too.
  #inTurn(step: () => Promise<void>) {
    this.#work = this.#work.then(async () => {
      for (let tries = 1; this.#active; tries++) {
        try {
          await step();
          break;
        } catch (error) {
          if (isRefusal(error) || !this.#active) break;
          const state = this.value.loaded ? 'outdated' : 'failed';
          await new Promise<void>((retry) => {
            track(this, { state, reason: explain(error), retry });
            void backOff(tries).then(retry);
          });
        }
      }
      track(this);
    });
  }

  async #pageBack() {
    const { events, nextPageToken, read } = await log.listEvents({
      incidentId: this.incidentId,
      beforeSeq: this.#oldest,
      newestFirst: true,
      pageSize: PAGE,
      withoutPostmortemText: true,
    });
    this.#oldest = events.at(-1)?.seq ?? this.#oldest;
    this.#whole ??= read?.seq;
    this.#add(events.reverse(), { cut: nextPageToken !== '', loaded: true });
  }

  async #catchUp() {
    if (this.#whole === undefined) return this.#pageBack();
    for (let more = true; more;) {
      const { events, nextPageToken } = await log.listEvents({
        incidentId: this.incidentId,
        afterSeq: this.#whole,
        pageSize: PAGE,
        withoutPostmortemText: true,
      });
      this.#whole = events.at(-1)?.seq ?? this.#whole;
      this.#add(events);
      more = nextPageToken !== '';
    }
  }

  // Replaces the events that a redaction has changed.
  async #reread(stale: Set<bigint>) {
    for (let first; (first = this.value.events.find(({ seq }) => stale.has(seq)));) {
      const { events } = await log.listEvents({
        incidentId: this.incidentId,
        afterSeq: first.seq - 1n,
        pageSize: PAGE,
        withoutPostmortemText: true,
      });
      const fresh = new Map(events.filter(({ seq }) => stale.delete(seq)).map((event) => [event.seq, event]));
      stale.delete(first.seq);
      this.set({ ...this.value, events: this.value.events.map((event) => fresh.get(event.seq) ?? event) });
    }
  }

  #add(more: Event[], news = {}) {
    const events = [...this.value.events, ...more.filter(worthALine)]
      .sort((a, b) => (a.seq < b.seq ? -1 : +(a.seq > b.seq)))
      .filter((event, i, sorted) => event.seq !== sorted[i - 1]?.seq);
    this.set({ ...this.value, events, ...news });
  }
}
