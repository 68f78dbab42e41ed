// SPDX-License-Identifier: Apache-2.0
import { clock, DAY, moment } from '../../api/time';
import type { Span } from './maintenance';

const LATE_MS = 1500; // the server's clock may be a little behind

// A window begins and ends without an event, so this reads again at those times. Call it while a component initialises.
export function reloadAt(query: { reload(): void }, spans: () => (Span | undefined)[]): void {
  $effect(() => {
    const waits = spans()
      .flatMap((span) => [span?.startsAt, span?.endsAt])
      .map((time) => moment(time) + LATE_MS - clock())
      .filter((ms) => ms > 0);
    const timer = setTimeout(query.reload, Math.min(...waits, DAY));
    return () => clearTimeout(timer);
  });
}
