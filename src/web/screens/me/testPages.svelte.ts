// SPDX-License-Identifier: Apache-2.0
// Sends test pages to the caller, and follows what the providers answer. Create it while a component initialises.
import { SvelteMap } from 'svelte/reactivity';
import { PagerAction } from '$proto/alert_pb';
import type { Event } from '$proto/log_pb';
import { listen } from '../../api/live';
import { Sending } from '../../parts/sending.svelte';
import { contacts } from './channels';

export class TestPages {
  sending = new Sending();
  contactIds = $state.raw<string[]>([]); // of the latest test
  #failures = new SvelteMap<string, string>(); // by contact method

  constructor() {
    $effect(() => listen((event) => event && this.#note(event)));
  }

  // A failed attempt may be followed by one that succeeds.
  #note({ what, description }: Event): void {
    if (what.case !== 'pager' || what.value.alertId) return;
    const { action, contactId } = what.value;
    if (action === PagerAction.FAILED) this.#failures.set(contactId, description);
    else if (action === PagerAction.SENT || action === PagerAction.DELIVERED) this.#failures.delete(contactId);
  }

  get failures(): string[] {
    return this.contactIds.flatMap((id) => this.#failures.get(id) ?? []);
  }

  // How many of the pages have not failed.
  get underWay(): number {
    return this.contactIds.length - this.failures.length;
  }

  send(request: Parameters<typeof contacts.testContact>[0] = {}): Promise<boolean> {
    return this.sending.run(async () => {
      this.contactIds = [];
      this.#failures.clear();
      this.contactIds = (await contacts.testContact(request)).contactIds;
    });
  }
}
