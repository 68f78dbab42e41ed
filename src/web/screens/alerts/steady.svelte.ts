// SPDX-License-Identifier: Apache-2.0
// Keeps a table's rows in place after one was acknowledged. Otherwise the next row's button would move under the
// finger, and a second tap would stop the pages of an alert that nobody has read.
import { SvelteSet } from 'svelte/reactivity';
import type { Row } from './folding';

const STILL_MS = 3000; // after the last answer

export class SteadyRows {
  #current: () => Row[];
  #kept = $state.raw<Row[]>();
  #pending = 0;
  #timer?: ReturnType<typeof setTimeout>;
  // The kept rows whose button was pressed, and those of them that are acknowledged, by their alert's ID.
  touched = new SvelteSet<string>();
  acknowledged = new SvelteSet<string>();

  constructor(current: () => Row[]) {
    this.#current = current;
  }

  get rows(): Row[] {
    return this.#kept ?? this.#current();
  }

  async during(row: Row, acknowledge: () => Promise<unknown>): Promise<void> {
    clearTimeout(this.#timer);
    this.#kept = this.rows;
    this.#pending++;
    this.touched.add(row.alert.id);
    try {
      await acknowledge();
      this.acknowledged.add(row.alert.id);
    } finally {
      if (!--this.#pending) this.#timer = setTimeout(() => this.#release(), STILL_MS);
    }
  }

  #release(): void {
    this.touched.clear();
    this.#kept = undefined;
    this.acknowledged.clear();
  }
}
