// SPDX-License-Identifier: Apache-2.0
// The reads that the screen depends on, and which of them are loading or have failed. query() reports each of its reads.
import { Store } from './store';

export interface Answer<T> {
  data?: T; // the last good answer
  error?: string; // why there is none: the server's refusal, or NOT_LOADED
}

// Stands where a failed read's data would be. <ReadFailure> gives the reason once for the whole screen.
export const NOT_LOADED = 'This could not be loaded.';

export interface ReadState {
  state: 'loading' | 'failed' | 'outdated'; // an outdated read has data, but cannot refresh it
  reason?: string;
  retry?: () => void;
}

const byReader = new Map<object, ReadState>();
export const unsettled = new Store<ReadState[]>([]);

// Without a state, the reader has its answer or has left the screen.
export function track(reader: object, state?: ReadState): void {
  if (state) byReader.set(reader, state);
  else if (!byReader.delete(reader)) return;
  unsettled.value = [...byReader.values()];
  queueMicrotask(() => unsettled.set(unsettled.value)); // a read may begin while Svelte renders, which forbids changes
}

// All reads of the screen as one answer.
export function combined(reads: ReadState[]): Answer<true> {
  if (reads.some(({ state }) => state === 'failed')) return { error: NOT_LOADED };
  return reads.some(({ state }) => state === 'loading') ? {} : { data: true };
}

export type Answers = Answer<unknown> | Answer<unknown>[];

// What to show until all these reads have succeeded, and then undefined. A read may succeed with undefined.
export function placeholder(answers: Answers): string | undefined {
  const missing = [answers].flat().filter((answer) => !('data' in answer));
  return missing.length ? (missing.find(({ error }) => error)?.error ?? 'Loading…') : undefined;
}

// Only a successful read can say that there is nothing: noneText($shifts, 'You have no shifts.').
export const noneText = (answers: Answers, text: string): string => placeholder(answers) ?? text;
