// SPDX-License-Identifier: Apache-2.0
// A dry run that is repeated whenever its inputs change. Create it while a component initialises.
import { explain } from '../../api/client';
import { resourceName, type Kind } from '../../shell/names.svelte';

export class Preview<T> {
  data = $state.raw<T>();
  error = $state('');

  constructor(run: () => Promise<T> | undefined) {
    $effect(() => {
      let current = true;
      [this.data, this.error] = [undefined, ''];
      run()?.then(
        (data) => current && (this.data = data),
        (error) => current && (this.error = explain(error)),
      );
      return () => (current = false);
    });
  }
}

// Shows display names in a line of a response's `left`: "manages, or is named by: service web, team ops".
export const withNames = (line: string) =>
  line.replace(
    /(?<=[:,] )(\w+) ([\w.-]+)(?=,|$| and )/g,
    (_, kind: Kind, id: string) => `${kind} ${resourceName(kind, id)}`,
  );
