// SPDX-License-Identifier: Apache-2.0
// The warnings that a dialog or a page shows beside its main button. <Worst> adds them, and <Warnings> shows them.
import { getContext, setContext } from 'svelte';

export interface Warning {
  text: string;
  grave: boolean; // somebody cannot be paged
}

export class WarningList {
  all = $state.raw<Warning[]>([]);
  #added: Warning[] = []; // an effect's teardown would read an old value of `all`

  // Returns a function that removes the warning.
  add(warning: Warning): () => void {
    this.all = this.#added = warning.grave ? [warning, ...this.#added] : [...this.#added, warning];
    return () => (this.all = this.#added = this.#added.filter((one) => one !== warning));
  }
}

export const pageWarnings = new WarningList();

// Call these while a component initialises.
export const collectWarnings = (): WarningList => setContext(WarningList, new WarningList());
export const dialogWarnings = (): WarningList | undefined => getContext(WarningList);
