// SPDX-License-Identifier: Apache-2.0
// A task that one tab runs for all tabs of the browser, and whose news they all receive.
//
// A tab takes the task over when it opens or becomes visible, when the running tab leaves, and when that tab has been
// silent for too long because it hangs or has crashed. The newest claim wins. This needs no Web Locks, which insecure
// origins lack, and which a frozen tab would keep.

type Message<News> = { claim: number; news?: News } | 'left';

function openChannel(name: string) {
  try {
    return new BroadcastChannel(name);
  } catch {
    return undefined; // missing, or forbidden by privacy settings
  }
}

export class SharedTask<News> {
  #channel?: BroadcastChannel;
  #claim = 0; // the newest that this tab knows
  #running?: AbortController;
  #silence?: ReturnType<typeof setTimeout>;
  #away = false; // frozen, or in the back/forward cache

  // run must tell something at least every silenceMs. receive returns false for news that is of no use to this tab,
  // which counts as silence.
  constructor(
    private name: string,
    private silenceMs: number,
    private run: (tell: (news: News) => void, stop: AbortSignal) => Promise<void>,
    private receive: (news: News) => boolean,
  ) {}

  start() {
    this.#channel = openChannel(this.name);
    this.#channel?.addEventListener('message', ({ data }) => this.#hear(data));
    addEventListener('pagehide', () => this.#leave());
    addEventListener('pageshow', ({ persisted }) => persisted && this.#return());
    document.addEventListener('freeze', () => this.#leave());
    document.addEventListener('resume', () => this.#return());
    document.addEventListener('visibilitychange', () => this.#onVisibility());
    this.#onVisibility();
    if (this.#channel) this.#takeOver();
  }

  // Without a channel each tab runs its own task, over plain HTTP only while it is visible.
  #onVisibility() {
    if (document.hidden && !this.#channel && location.protocol === 'http:') this.#stop();
    else if (!document.hidden || !this.#channel) this.#takeOver();
  }

  #takeOver() {
    if (this.#running || this.#away) return;
    const { signal } = (this.#running = new AbortController());
    // The fraction decides between tabs that claim in the same millisecond.
    const claim = (this.#claim = Math.max(Date.now(), Math.floor(this.#claim) + 1) + Math.random());
    this.#post({ claim });
    void this.run((news) => {
      if (signal.aborted) return;
      this.#post({ claim, news });
      this.receive(news);
    }, signal);
  }

  #stop() {
    this.#running?.abort();
    this.#running = undefined;
  }

  #post(message: Message<News>) {
    this.#channel?.postMessage(message);
  }

  #hear(message: Message<News>) {
    if (message === 'left') return this.#takeOver();
    if (message.claim < this.#claim && this.#running) return this.#post({ claim: this.#claim });
    const isNew = message.claim > this.#claim;
    if (isNew) this.#claim = message.claim;
    if (isNew) this.#stop();
    if ((message.news !== undefined && this.receive(message.news)) || isNew) {
      clearTimeout(this.#silence);
      this.#silence = setTimeout(() => this.#takeOver(), this.silenceMs);
    }
  }

  #leave() {
    if (this.#running) this.#post('left');
    this.#stop();
    this.#away = true;
  }

  #return() {
    this.#away = false;
    this.#takeOver();
  }
}
