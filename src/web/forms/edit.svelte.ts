// SPDX-License-Identifier: Apache-2.0
// One person's unsaved changes to something that others can change too. Every form and dialog merges this way:
// a field that only one side has changed takes that side's value, and the user decides about the rest.
import { copy, type Values } from './values';

// A field that someone else changed. It clashes if the user changed it to something different.
export interface Conflict {
  key: string;
  theirs: unknown;
  before: object; // the version that the edit had started from
  clashes: boolean;
}

export abstract class Edit<T extends object = object> {
  value: T;
  base: T; // the version that the edit started from
  conflicts = $state.raw<Conflict[]>();
  restored = $state(false); // the value comes from a draft
  merges = $state(0); // rises when the value takes somebody else's change; inputs with their own state then start anew

  constructor(base: T) {
    this.base = $state.raw(base);
    this.value = $state(copy(base));
  }

  // The keys in which a version differs from another, or else from the value.
  protected abstract edited(from?: T, to?: T): string[];

  // Returns a value with both sides' changes to one field, or undefined if the user must choose.
  protected combine?(key: string, theirs: unknown): unknown;

  // Applies the user's changes on top of a newer version.
  protected rebase(latest: T): Conflict[] {
    const mine = this.edited(),
      unequal = this.edited(latest);
    const conflicts = this.edited(this.base, latest).map((key) => {
      const theirs = (latest as Values)[key],
        combined = mine.includes(key) ? this.combine?.(key, theirs) : undefined;
      if (!mine.includes(key) || combined !== undefined) this.#take(key, combined ?? theirs);
      const clashes = mine.includes(key) && unequal.includes(key) && combined === undefined;
      return { key, theirs, before: this.base, clashes };
    });
    this.base = latest;
    return conflicts;
  }

  #take(key: string, value: unknown): void {
    (this.value as Values)[key] = copy(value);
    this.merges++;
  }

  keepMine(conflict: Conflict): void {
    this.conflicts = this.conflicts?.filter((one) => one !== conflict);
  }

  keepTheirs(conflict: Conflict): void {
    this.#take(conflict.key, conflict.theirs);
    this.keepMine(conflict);
  }
}
