// SPDX-License-Identifier: Apache-2.0
// A change on its way to the cluster: `const sending = new Sending()`, then `sending.run(() => call)`.
import { explain } from '../api/client';
import { refusedPost, submitting, type Call } from '../api/writes';

// Returns a function that runs the calling component's writes. Their retries end when the component is removed.
export function submitter() {
  const removed = new AbortController();
  $effect(() => () => removed.abort());
  return <T>(action: () => Promise<T>, withoutQuorum?: boolean) => submitting(removed.signal, action, withoutQuorum);
}

// Create it while a component initialises.
export class Sending {
  #submit = submitter();
  busy = $state(false);
  error = $state(''); // why the last one was refused; <Problem> shows it
  post = $state.raw<Call>(); // the last one, if it only lacked a quorum; <WithoutQuorum> offers to send it
  withoutQuorum = false; // the user has confirmed that

  // True if the cluster has taken it. A second press while the first is under way does nothing.
  async run(change: () => Promise<unknown>) {
    if (this.busy) return false;
    this.busy = true;
    this.error = '';
    const confirmed = this.withoutQuorum && !!this.post;
    this.post = undefined;
    this.withoutQuorum = false;
    try {
      await this.#submit(change, confirmed);
      return true;
    } catch (error) {
      this.error = explain(error);
      this.post = refusedPost(error);
      return false;
    } finally {
      this.busy = false;
    }
  }
}
