// SPDX-License-Identifier: Apache-2.0
// Writes that contain durations as the user typed them ("1h30m"). JSON carries these as text, so the server parses them.
import { Code, ConnectError } from '@connectrpc/connect';
import { logInIfNeeded, passing, REPEAT_MS, TRY_MS } from './client';
import { backOff } from './link';

const codes: Record<number, Code> = { 401: Code.Unauthenticated, 503: Code.Unavailable, 504: Code.DeadlineExceeded };

// Retries with one request id, like the calls of client.ts. method is like "ContactService/UpdateContact".
export async function writeJson(method: string, request: object) {
  const body = JSON.stringify({ ...request, requestId: crypto.randomUUID() }),
    began = Date.now();
  for (let tries = 0; ; tries++) {
    try {
      const response = await fetch(`/watchfire.v1.${method}`, {
        method: 'POST',
        headers: { 'content-type': 'application/json' },
        body,
        signal: AbortSignal.timeout(TRY_MS),
      });
      const { message } = (await response.json()) as { message: string };
      if (response.ok) return;
      throw new ConnectError(message, codes[response.status] ?? Code.InvalidArgument);
    } catch (error) {
      logInIfNeeded(error);
      if (!passing(error) || Date.now() - began > REPEAT_MS) throw error;
      await backOff(tries);
    }
  }
}
