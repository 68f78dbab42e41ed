// SPDX-License-Identifier: Apache-2.0
// Where the reader left off: what came while they were away is new.
import type { Event } from '$proto/log_pb';
import { keep, recall } from '../../api/store';
import { me } from '../../shell/who.svelte';

export class Unread {
  #key: string;
  #after = $state(0); // 0: nothing is new
  #until = $state(0);

  constructor(id: string) {
    this.#key = `seen ${id}`;
    this.#after = recall(this.#key, 0);
  }

  // The timeline ends here now.
  reach(seq: bigint) {
    const seen = recall(this.#key, 0);
    if (document.hidden && seen >= this.#until) this.#after = seen;
    if (document.hidden || !this.#until) this.#until = Number(seq);
    if (!document.hidden) keep(this.#key, Number(seq));
  }

  among(events: Event[]) {
    return this.#after ? events.filter(({ seq, actor }) => seq > this.#after && seq <= this.#until && actor?.name !== me.name) : [];
  }
}
