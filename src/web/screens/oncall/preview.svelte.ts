// SPDX-License-Identifier: Apache-2.0
import { explain } from '../../api/client';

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
      const timer = setTimeout(
        () => call(current, { signal }).then(show, (error) => show(undefined, explain(error))),
        TYPING_MS,
      );
      return () => {
        clearTimeout(timer);
        outdated.abort();
      };
    });
  }
}
