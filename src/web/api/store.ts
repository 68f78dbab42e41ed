// SPDX-License-Identifier: Apache-2.0
// A value that tells its readers when it changes. A component reads it as $name.

export interface Readable<T> {
  subscribe(reader: (value: T) => void): () => void;
}

export class Store<T> implements Readable<T> {
  #readers = new Set<(value: T) => void>();

  // start runs when the first reader comes. What it returns runs when the last one leaves.
  constructor(
    public value: T,
    private start?: () => () => void,
  ) {}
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
    return JSON.parse(sessionStorage.getItem(key) ?? localStorage.getItem(key) ?? 'null') ?? otherwise;
  } catch {
    return otherwise;
  }
}

// What is typed beside the mark of a private incident is kept only until the tab closes.
export const showsPrivate = (within: ParentNode = document) => !!within.querySelector('[data-private]');

export function keep(key: string, value: unknown, tabOnly = false) {
  try {
    sessionStorage.removeItem(key);
    if (value === undefined || tabOnly) localStorage.removeItem(key);
    if (value !== undefined) (tabOnly ? sessionStorage : localStorage).setItem(key, JSON.stringify(value));
  } catch {
    // See above.
  }
}

// A list of requests that survives a reload, and that all tabs share once open() has named it.
export class StoredList<T extends { requestId: string; tabOnly?: boolean }> extends Store<T[]> {
  #key = '';

  constructor() {
    super([]);
  }

  open(key: string) {
    this.#key = key;
    const load = () => this.set(this.#stored([]));
    addEventListener('storage', (event) => event.key === key && load());
    load();
  }

  #stored(otherwise: T[]) {
    return [false, true].flatMap((tabOnly) => recall(...this.#part(otherwise, tabOnly)));
  }

  #part(items: T[], tabOnly: boolean): [key: string, items: T[]] {
    return [this.#key + (tabOnly ? ' private' : ''), items.filter((item) => !!item.tabOnly === tabOnly)];
  }

  #change(how: (items: T[]) => T[]) {
    const items = how(this.#stored(this.value));
    if (this.#key) for (const tabOnly of [false, true]) keep(...this.#part(items, tabOnly), tabOnly);
    this.set(items);
  }

  // Replaces the item with that request ID, or appends the item.
  put(item: T) {
    this.#change((items) => [...new Map([...items, item].map((one) => [one.requestId, one])).values()]);
  }

  remove(requestId: string) {
    this.#change((items) => items.filter((one) => one.requestId !== requestId));
  }
}
