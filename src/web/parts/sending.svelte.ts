// SPDX-License-Identifier: Apache-2.0
// A change on its way to the cluster: `const sending = new Sending()`, then `sending.run(() => call)`.
import { tick } from 'svelte';
import type { GetRecipientsRequest } from '$proto/stakeholder_pb';
import { explain, passing } from '../api/client';
import { refusedPost, submitting, type Call } from '../api/writes';
import { reveal } from './reveal';

// The post that a form would send, as far as it decides the recipients.
export type Planned = Partial<
  Pick<GetRecipientsRequest, 'incidentId' | 'alertId' | 'severity' | 'services' | 'postKind'>
>;

// Returns a function that runs the calling component's writes. Their retries end when the component is removed.
export function submitter() {
  const removed = new AbortController();
  $effect(() => () => removed.abort());
  return <T>(action: () => Promise<T>, withoutQuorum?: boolean) => submitting(removed.signal, action, withoutQuorum);
}

// Create it while a component initialises.
export class Sending {
  #submit = submitter();
  #watching?: AbortController; // for the edit that corrects the error
  busy = $state(false);
  error = $state(''); // why the last one was refused; <Problem> shows it
  post = $state.raw<Call>(); // the last one, if it only lacked a quorum; <WithoutQuorum> offers to send it
  withoutQuorum = $state(false); // the user sees who would get the post, so submitting confirms that

  // The label of the form's main button. It names the action, also when it confirms a post without a quorum.
  confirmation(verb: string): string {
    return this.withoutQuorum ? `${verb} without quorum` : verb;
  }

  // The same, or "Sending". Show it with <Steady>.
  label(verb: string): string {
    return this.busy ? 'Sending' : this.confirmation(verb);
  }

  // A conflict or a field's error in the same form says more than the refusal does.
  #revealError(): Element | undefined {
    const problem = [...document.querySelectorAll('.problem')].find(({ textContent }) => textContent === this.error);
    if (problem) reveal(problem.closest('form')?.querySelector('[data-error]') ?? problem);
    return problem;
  }

  // A refusal is about what the form held then. Pickers and presets change a value without an input event.
  #dropErrorOnEdit(form?: Element | null): void {
    const { signal } = (this.#watching = new AbortController());
    const edits = ({ type, target }: Event): boolean =>
      type === 'input' || !!(target as Element).closest('button[type=button], [role=option]');
    for (const type of ['input', 'click'])
      form?.addEventListener(type, (event) => edits(event) && (this.error = ''), { signal });
  }

  // True if the cluster has taken it. A second press while the first is under way does nothing.
  async run(change: () => Promise<unknown>, confirmed = this.withoutQuorum) {
    if (this.busy) return false;
    const focused = document.activeElement;
    this.#watching?.abort();
    this.busy = true;
    this.error = '';
    this.post = undefined;
    try {
      await this.#submit(change, confirmed);
      return true;
    } catch (error) {
      this.error = explain(error);
      this.post = refusedPost(error);
      void tick().then(() => {
        const form = this.#revealError()?.closest('form') ?? focused?.closest('form');
        if (!passing(error)) this.#dropErrorOnEdit(form); // no edit corrects a lost connection
      });
      return false;
    } finally {
      this.busy = false;
    }
  }
}
