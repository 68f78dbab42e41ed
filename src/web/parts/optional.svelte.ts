// SPDX-License-Identifier: Apache-2.0
// Reads that a form works without, such as who has time off. Their failure is shown, but stops nothing.
import { explain } from '../api/client';
import { track } from '../api/reads';

// Call it while a component initialises. The result runs `read`, which stores its own answer, and never rejects.
export function optionalReads(): (read: () => Promise<unknown>) => Promise<void> {
  const reads: object[] = [];
  let removed = false;
  $effect(() => () => {
    removed = true;
    for (const read of reads) track(read);
  });
  return async function run(read): Promise<void> {
    try {
      await read();
      track(read);
    } catch (error) {
      reads.push(read);
      if (!removed) track(read, { state: 'failed', reason: explain(error), retry: () => void run(read) });
    }
  };
}
