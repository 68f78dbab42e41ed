// SPDX-License-Identifier: Apache-2.0
// What an incident's customers are waiting for. The decoder is loaded only if there is something.
import type { CustomerSummary } from '$proto/customer_pb';
import type { GetBriefResponse } from '$proto/incident_pb';

export type Summary = Partial<CustomerSummary>;

let loaded = $state.raw<typeof import('./summary')>();

export function customersOf({ customers }: GetBriefResponse): Summary {
  if (!customers.length) return {};
  if (!loaded)
    import('./summary').then(
      (module) => (loaded = module),
      () => {}, // the next brief tries again
    );
  return loaded?.decode(customers) ?? {};
}

export const contacted = ({ keyCustomers = 0, waiting = 0 }: Summary) =>
  `${keyCustomers - waiting} of ${keyCustomers} contacted`;
