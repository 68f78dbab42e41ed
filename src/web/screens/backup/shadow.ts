// SPDX-License-Identifier: Apache-2.0
// Which services are in shadow mode. They page nobody, also if they have a primary pager.
import { readAllActions } from '../../api/actions';
import { query, type Query } from '../../api/live';
import { changes } from '../../api/words';

// Undefined if the server has not given the status of any of them.
export async function inShadowMode(services: string[]): Promise<string[] | undefined> {
  const of = await readAllActions('service', services, ['edit']);
  return services.length && !services.some((name) => of(name).known)
    ? undefined
    : services.filter((name) => of(name).status === 'shadow');
}

export const followShadowMode = (services: string[]): Query<string[] | undefined> =>
  query(() => inShadowMode(services), changes('service'));
