// SPDX-License-Identifier: Apache-2.0
// The column "Services" in the list of primary pagers.
import { fromStore } from 'svelte/store';
import type { PrimaryPager } from '$proto/primary_pager_pb';
import { all } from '../../api/client';
import { query } from '../../api/live';
import { changes } from '../../api/words';
import type { Cell } from '../../forms/resource';
import { inShadowMode } from './shadow';
import { primaryPagers } from './status';

async function read(): Promise<Set<string>> {
  const services = await all(
    (pageToken) => primaryPagers.listPrimaryPagers({ pageToken }),
    (page) => page.primaryPagers.flatMap((pager) => pager.services),
  );
  return new Set(await inShadowMode(services));
}
const shadow = fromStore(query(read, changes('service', 'primaryPager')));

export function servicesCell({ services }: PrimaryPager): Cell {
  const silent = services.filter((name) => shadow.current.data?.has(name)).length;
  return silent
    ? { text: `${silent} of ${services.length} in shadow mode`, tone: 'warn' }
    : { text: `${services.length}` };
}
