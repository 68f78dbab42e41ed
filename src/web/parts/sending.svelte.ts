// SPDX-License-Identifier: Apache-2.0
// A change on its way to the cluster: `const sending = new Sending()`, then `sending.run(() => call)`.
import { explain } from '../api/client';

export class Sending {
  busy = $state(false);
  error = $state(''); // why the last one was refused; <Problem> shows it

  // True if the cluster has taken it. A second press while the first is under way does nothing.
  async run(change: () => Promise<unknown>) {
    if (this.busy) return false;
    this.busy = true;
    this.error = '';
    try {
      await change();
      return true;
    } catch (error) {
      this.error = explain(error);
      return false;
    } finally {
      this.busy = false;
    }
  }
}
