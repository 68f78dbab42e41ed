// SPDX-License-Identifier: Apache-2.0
// The compressed size of each screen when it is opened with an empty cache. See README.md.
import assert from 'node:assert/strict';
import { receiver, visitor, withServer } from '../web/harness.mjs';
import { examplePaths, FIRST_LOAD_BYTES, firstLoad } from '../web/routes.mjs';
import { populate } from '../web/setups.mjs';

await withServer(async (server) => {
  for (const user of ['blake', 'chris']) await server.addUser(user, 'commander');
  const paths = examplePaths(await populate(server, (await receiver()).url));
  const page = await server.open('blake', '/'),
    visit = visitor(page),
    sizes = {};
  for (const path of paths.filter((screen) => !/\/(new|edit)$/.test(screen))) {
    sizes[path] = await firstLoad(page, visit, path);
    console.log(`${(sizes[path] / 1000).toFixed(1).padStart(6)} kB  ${path}`);
  }
  console.log(`first_load_bytes=${sizes['/']} largest_screen_bytes=${Math.max(...Object.values(sizes))}`);
  assert.ok(sizes['/'] <= FIRST_LOAD_BYTES, `the first load exceeds ${FIRST_LOAD_BYTES} bytes`);
});
