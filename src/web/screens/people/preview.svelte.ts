// SPDX-License-Identifier: Apache-2.0
// A dry run that is repeated whenever its inputs change. Create it while a component initialises.
import { explain } from '../../api/client';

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
