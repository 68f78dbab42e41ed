// SPDX-License-Identifier: Apache-2.0
// Every console URL of a release is served, and leads to its content.
import assert from 'node:assert/strict';
import { goTo, receiver, sees, withServer } from './harness.mjs';
import { releasedUrls } from './released_urls.mjs';
import { populate } from './setups.mjs';

await withServer(async (server) => {
  await server.addUser('blake', 'commander');
  await server.addUser('chris', 'responder');
  const names = await populate(server, (await receiver()).url);
  const page = await server.login(),
    lost = [];
  for (const [url, text] of Object.entries(releasedUrls(names))) {
    assert.equal((await page.request.get(url)).status(), 200, url);
    await goTo(page, '/nowhere'); // so that the previous screen cannot supply the text
    await sees(page, 'Page not found');
    await goTo(page, url);
    await sees(page.locator('main, dialog'), text).catch(() => lost.push(`${url} does not show ${text}`));
  }
  assert.deepEqual(lost, []);
});
