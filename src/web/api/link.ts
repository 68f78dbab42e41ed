// SPDX-License-Identifier: Apache-2.0
// How good the way to the cluster is. live.ts finds out, and everybody may read it.
import { Store } from './store';

export interface Link {
  state: 'connecting' | 'live' | 'no quorum' | 'offline';
  region: string; // of the node that answers
  regionsUp: number;
  regions: number;
  asOf: number; // when the screen was last known to be right, in ms; 0: not known
}

export const link = new Store<Link>({ state: 'connecting', region: '', regionsUp: 0, regions: 0, asOf: 0 });

export function report(change: Partial<Link>) {
  link.set({ ...link.value, ...change });
}

// Words an empty list of alerts. Without the stream of events, the console cannot know that it is still empty. Without a
// quorum, a banner explains what the server knows.
export function noAlertsText({ state }: Link, text: string) {
  if (state === 'live' || state === 'no quorum') return text;
  return `${state === 'offline' ? 'No connection' : 'Connecting'}: alerts may be missing`;
}

// Waits, but no longer than until the link's state changes or the browser has a network again.
export function pause(ms: number): Promise<void> {
  return new Promise((resolve) => {
    const before = link.value.state;
    const end = () => {
      clearTimeout(timer);
      unsubscribe();
      removeEventListener('online', end);
      resolve();
    };
    const timer = setTimeout(end, ms);
    const unsubscribe = link.subscribe(({ state }) => state !== before && end());
    addEventListener('online', end);
  });
}

// The pause before a try. It doubles up to 3 s, and differs between browsers that lost one node together.
export const backOff = (tries: number) => pause(Math.min(100 * 2 ** tries, 3000) * (0.5 + Math.random() / 2));
