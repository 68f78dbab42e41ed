// SPDX-License-Identifier: Apache-2.0
// Bad connections on every route, so that a new screen is covered without an edit here. Each part is in everywhere/.
//
// It tries a seeded sample, and everything with --full or WF_FULL=1. WF_SEED=N draws another sample, WF_PART=NAME runs
// one part, WF_ROUTES=REGEX tries everything on the matching paths, and WF_SCENES=REGEX only those rare dialogs.
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { tryDialogs } from './everywhere/dialogs.mjs';
import { tryReads } from './everywhere/reads.mjs';
import { receiver, step, visitor, withServer } from './harness.mjs';
import { examplePaths } from './routes.mjs';
import { populate } from './setups.mjs';

const { WF_FULL, WF_PART, WF_ROUTES, WF_SCENES, WF_SEED: seed = '1' } = process.env;
const full = process.argv.includes('--full') || !!WF_FULL || !!WF_ROUTES || !!WF_SCENES;

// The reads come first, because the dialogs change the data.
const parts = { reads: tryReads, dialogs: tryDialogs };
assert.ok(!WF_PART || WF_PART in parts, `WF_PART must be one of: ${Object.keys(parts).join(', ')}`);

// Returns pick(list, count), which draws a sample and keeps its order.
function sampler(part) {
  let draws = 0;
  return (list, count) => {
    if (full) return list;
    const ranks = list.map(() => createHash('sha256').update(`${seed} ${part} ${draws++}`).digest('hex'));
    const lowest = new Set(ranks.toSorted().slice(0, count));
    return list.filter((_, i) => lowest.has(ranks[i]));
  };
}

await withServer(async (server) => {
  console.log(full ? 'trying everything' : `trying the sample of WF_SEED=${seed}`);
  await server.addUser('blake', 'commander', 'Blake');
  await server.addUser('chris', 'responder', 'Chris Stolt');
  const paths = examplePaths(await populate(server, (await receiver()).url))
    .filter((path) => path !== '/login/cli') // needs a waiting CLI: see test_cli_login.mjs
    .filter((path) => new RegExp(WF_ROUTES ?? '').test(path));
  assert.ok(paths.length, 'WF_ROUTES matches no path');

  const faults = [];
  function report(fault) {
    console.log(`FAULT ${fault}`);
    faults.push(fault);
  }
  for (const [name, tryPart] of Object.entries(parts).filter(([name]) => !WF_PART || name === WF_PART)) {
    step(name);
    const page = await server.open('ricardo', '/alerts');
    await tryPart({ server, page, visit: visitor(page), paths, pick: sampler(name), full, report });
    await page.context().close();
  }
  assert.equal(faults.length, 0, `${faults.length} faults:\n${faults.join('\n')}`);
});
