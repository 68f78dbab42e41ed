// SPDX-License-Identifier: Apache-2.0
// A value that tells its readers when it changes. A component reads it as $name.

export interface Readable<T> {
  subscribe(reader: (value: T) => void): () => void;
}

export class Store<T> implements Readable<T> {
  #readers = new Set<(value: T) => void>();

  // start runs when the first reader comes. What it returns runs when the last one leaves.
  constructor(public value: T, private start?: () => () => void) {}
  #stop?: () => void;

  set(value: T) {
    this.value = value;
    for (const reader of [...this.#readers]) reader(value);
  }

  subscribe(reader: (value: T) => void) {
    if (this.#readers.size === 0) this.#stop = this.start?.();
    this.#readers.add(reader);
    reader(this.value);
    return () => {
      if (this.#readers.delete(reader) && this.#readers.size === 0) this.#stop?.();
    };
  }
}

// What this browser keeps: drafts and settings. A browser that refuses to store only forgets them.
export function recall<T>(key: string, otherwise: T): T {
  try {
    return JSON.parse(localStorage.getItem(key) ?? 'null') ?? otherwise;
  } catch {
    return otherwise;
  }
}

export function keep(key: string, value: unknown) {
  try {
    if (value === undefined) localStorage.removeItem(key);
    else localStorage.setItem(key, JSON.stringify(value));
  } catch {
    // See above.
  }
}
