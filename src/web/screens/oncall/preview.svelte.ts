// SPDX-License-Identifier: Apache-2.0
import { explain } from '../../api/client';
import { isRefusal } from '../../api/errors';
import { NOT_LOADED, track } from '../../api/reads';

const TYPING_MS = 300;

// Calls the server whenever the request changes, after a pause in typing. Without a request there is no result.
// Create it while a component initialises.
export class Preview<Request, Result> {
  result = $state.raw<Result>();
  error = $state('');

  constructor(
    request: () => Request | undefined,
    call: (request: Request, options: { signal: AbortSignal }) => Promise<Result>,
  ) {
    $effect(() => {
      const current = request(),
        outdated = new AbortController(),
        { signal } = outdated;
      const show = (result?: Result, error = '') => {
        if (!signal.aborted) [this.result, this.error] = [result, error];
      };
      if (!current) return show();
      const ask = async (): Promise<void> => {
        try {
          show(await call(current, { signal }));
          track(outdated);
        } catch (error) {
          const failed = !signal.aborted && !isRefusal(error);
          track(outdated, failed ? { state: 'failed', reason: explain(error), retry: ask } : undefined);
          show(undefined, failed ? NOT_LOADED : explain(error));
        }
      };
      const timer = setTimeout(ask, TYPING_MS);
      return () => {
        clearTimeout(timer);
        outdated.abort();
        track(outdated);
      };
    });
  }
}
