// SPDX-License-Identifier: Apache-2.0
// The stream of events, which all tabs share, and reads that follow it.
import { ClusterService, type GetClusterStatusResponse } from '$proto/cluster_pb';
import { MemberHealth } from '$proto/common_pb';
import { LogService, type Event } from '$proto/log_pb';
import { storeAddresses } from './addresses';
import { client, defuse, editedSince, explain, logInIfNeeded, passing, reasonOf } from './client';
import { isRefusal } from './errors';
import { backOff, link, pause, report, type Link } from './link';
import { NOT_LOADED, track, type Answer } from './reads';
import { Store } from './store';
import { SharedTask } from './tabs';
import { clock, zone } from './time';

const SILENCE_MS = 12_000; // a node gives a sign of life every 5 s
const REGIONS_MS = 15_000;
const RELOAD_MS = 250,
  RELOAD_MS_MAX = 3000; // in a storm of events a read rests as long as it took, within these
const QUIET_TRIES = 3; // a refresh may fail this often, as in an election, before the screen says so
const LONG_LIST = 500,
  ROW_REST_MS = 5,
  REST_MS_MAX = 60_000;

export const log = client(LogService);

// Gets each event, and undefined when the stream has begun anew: what was read before may be old.
type Listener = (event?: Event) => void;
const listeners = new Set<Listener>();

export function listen(listener: Listener) {
  listeners.add(listener);
  return () => void listeners.delete(listener);
}

function regionsOf({ members, node }: GetClusterStatusResponse) {
  const up = members.filter((m) => m.connected && m.health !== MemberHealth.DOWN);
  const count = (some: typeof members) => new Set(some.map((m) => m.region)).size;
  return {
    region: members.find((m) => m.name === node)?.region ?? node,
    regionsUp: count(up),
    regions: count(members),
  };
}

// Asks the node how it is, which needs no quorum.
const askNode = () =>
  client(ClusterService)
    .getClusterStatus({}, { timeoutMs: 4000 })
    .catch(() => undefined);

async function countRegions() {
  const status = await askNode();
  if (!status) return;
  report(regionsOf(status));
  await storeAddresses(status.members).catch(() => undefined);
}

type Place = { afterSeq: bigint; afterHash: Uint8Array };
let place: Place | undefined;

// What the tab with the stream tells all tabs: an event or a sign of life after that place, or why there is no stream.
type News = { after: Place; event?: Event } | { link: Partial<Link> } | { restored: true };

// Returns false for news from a stream that is behind this tab.
function receive(news: News) {
  if ('restored' in news)
    location.reload(); // the cluster was restored from a backup
  else if ('link' in news) {
    // The server answers, but the stream fails again: a proxy may buffer it. Each attempt then refreshes the screen.
    const blocked = news.link.state === 'connecting' && link.value.state === 'connecting';
    report(news.link);
    if (blocked) for (const listener of [...listeners]) listener();
  } else {
    const { after, event } = news;
    if (place && after.afterSeq < place.afterSeq) return false;
    const restarted = link.value.state !== 'live' || after.afterSeq !== place?.afterSeq;
    place = event ? { afterSeq: event.seq, afterHash: event.hash } : after;
    report({ state: 'live', asOf: clock() });
    if (restarted || event?.what.case === 'cluster') void countRegions();
    if (restarted) for (const listener of [...listeners]) listener();
    if (event) for (const listener of [...listeners]) listener(event);
  }
  return true;
}

async function stream(tell: (news: News) => void, stop: AbortSignal) {
  const silence = new AbortController();
  const end = () => silence.abort();
  const signal = AbortSignal.any([silence.signal, stop]);
  let timer = setTimeout(end, SILENCE_MS);
  addEventListener('offline', end);
  try {
    for await (const { event, lastSeq, lastHash } of log.watchEvents(
      { ...(place ?? { fromNow: true }), timeZone: zone.value },
      { signal },
    )) {
      if (stop.aborted) return;
      clearTimeout(timer);
      timer = setTimeout(end, SILENCE_MS);
      tell({ after: place ?? { afterSeq: lastSeq, afterHash: lastHash }, event: event && defuse(event) });
    }
  } finally {
    clearTimeout(timer);
    removeEventListener('offline', end);
  }
}

// Keeps the stream going until another tab takes it over.
async function keepStreaming(tell: (news: News) => void, stop: AbortSignal) {
  for (let tries = 0; !stop.aborted; tries++) {
    const before = link.value.asOf;
    await stream(tell, stop).catch((error) => {
      logInIfNeeded(error);
      if (reasonOf(error) === 'OTHER_RECORD') tell({ restored: true });
    });
    if (stop.aborted) return;
    if (link.value.state === 'live' && link.value.asOf !== before) tries = 0;
    const status = await askNode();
    tell({
      link: status ? { ...regionsOf(status), state: status.quorum ? 'connecting' : 'no quorum' } : { state: 'offline' },
    });
    await backOff(tries);
  }
}

// Over HTTP/1.1 a browser opens six connections to a host. With a stream for each tab, no call would get through.
export function watch() {
  void askNode().then((status) => {
    if (status && !status.quorum && link.value.state === 'connecting')
      report({ ...regionsOf(status), state: 'no quorum' });
  });
  setInterval(() => document.hidden || countRegions(), REGIONS_MS);
  // Tabs share only with the same build of the console, whose URL has a hash.
  new SharedTask<News>(`events ${import.meta.url}`, SILENCE_MS, keepStreaming, receive).start();
}

export type { Answer };

export interface Query<T> extends Store<Answer<T>> {
  reload(): void;
}

// A read that stays true: it is made again after each event that concerns it, and after a lost connection.
// everyMs is for what changes without an event. It runs only while somebody reads the store.
// rows counts what a read has fetched. A long list rests between automatic reloads, 15 s for 3,000 rows,
// except after the viewer's own changes. The shell shows that the read is loading or has failed (reads.ts).
export function query<T>(
  read: () => Promise<T>,
  concerns: (event: Event) => boolean = () => true,
  everyMs = 0,
  rows?: (data: T) => number,
): Query<T> {
  let wanted = false,
    busy = false,
    active = false,
    outdated = false;
  let readAt = 0,
    resting: ReturnType<typeof setTimeout> | undefined;
  let wake: (() => void) | undefined; // ends the pause after a failure
  function refresh() {
    const { data } = store.value,
      size = data && rows ? rows(data) : 0;
    const rest =
      size > LONG_LIST && !editedSince(readAt)
        ? readAt + Math.min(size * ROW_REST_MS, REST_MS_MAX) - performance.now()
        : 0;
    outdated = busy;
    if (busy) return;
    if (rest <= 0) void reload();
    else
      resting ??= setTimeout(() => {
        resting = undefined;
        refresh();
      }, rest);
  }
  async function reload() {
    wanted = true;
    if (busy) return;
    busy = true;
    for (let tries = 0; wanted && active;) {
      wanted = false;
      try {
        const began = clock();
        readAt = performance.now();
        const data = await read();
        track(store);
        store.set({ data });
        tries = 0;
        await pause(Math.min(Math.max(clock() - began, RELOAD_MS), RELOAD_MS_MAX));
      } catch (error) {
        fail(error, ++tries);
        wanted ||= passing(error);
        await Promise.race([backOff(tries), new Promise<void>((resolve) => (wake = resolve))]);
      }
    }
    busy = false;
    if (outdated) refresh();
  }
  function retry(): void {
    void reload();
    wake?.();
  }
  function fail(error: unknown, tries: number): void {
    const reason = explain(error),
      refused = isRefusal(error),
      keepsData = passing(error) && 'data' in store.value;
    if (refused || !active) track(store);
    else if (!keepsData) track(store, { state: 'failed', reason, retry });
    else if (tries > QUIET_TRIES) track(store, { state: 'outdated', reason, retry });
    if (!keepsData) store.set({ error: refused ? reason : NOT_LOADED });
  }
  const store: Store<Answer<T>> = new Store<Answer<T>>({}, () => {
    const stop = listen((event) => (!event || event.what.case === 'redactionJob' || concerns(event)) && refresh());
    const timer = everyMs ? setInterval(() => document.hidden || refresh(), everyMs) : undefined;
    active = true;
    if (!('data' in store.value)) {
      store.value = {}; // an earlier screen's error is not this screen's
      track(store, { state: 'loading' });
    }
    retry();
    return () => {
      active = false;
      track(store);
      clearInterval(timer);
      stop();
    };
  });
  return Object.assign(store, { reload });
}

// A read that is retried until it succeeds, and then never repeated: what a form starts from.
export function readOnce<T>(read: () => Promise<T>): Query<T> {
  let first: { data: T } | undefined;
  return query(
    async () => (first ??= { data: await read() }).data,
    () => false,
  );
}
