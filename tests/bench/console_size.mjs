// SPDX-License-Identifier: Apache-2.0
// The compressed size of each screen when it is opened with an empty cache, and the size of a page's link. See README.md.
import assert from 'node:assert/strict';
import { receiver, visitor, withServer } from '../web/harness.mjs';
import { addHook, LINK_PAGE_BYTES, takeLink, weigh } from '../web/links.mjs';
import { examplePaths, FIRST_LOAD_BYTES, firstLoad } from '../web/routes.mjs';
import { populate } from '../web/setups.mjs';

async function weighLinkPage(server) {
  const hook = await receiver();
  await server.addUser('dana', 'responder', 'Dana Novak');
  await server.apply({
    providers: [{ name: 'link-hook', channel: 'webhook', url: hook.url }],
    policies: [{ name: 'link', steps: [{ users: ['dana'], wait: '5m' }, { users: ['chris'] }] }],
    services: [{ name: 'link', display_name: 'Checkout', policy: 'link', runbook_url: 'https://wiki.example.org/5xx' }],
  });
  await addHook(server, hook, 'dana');
  await server.call('ricardo', 'AlertService/TriggerAlert', {
    service: 'link',
    signal: {
      summary: 'Checkout 5xx rate above 30%',
      details: '31% of payment requests have failed in Frankfurt for 5 minutes.',
      severity: 'ALERT_SEVERITY_CRITICAL',
      labels: Object.entries({ env: 'production', region: 'fra', job: 'api' }).map(([name, value]) => ({
        name,
        value,
      })),
    },
  });
  return weigh(await server.stranger(), await takeLink(hook, 'dana'));
}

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
  const link = await weighLinkPage(server);
  console.log(`link_page_bytes=${link.bytes} link_page_requests=${link.requests}`);
  assert.ok(sizes['/'] <= FIRST_LOAD_BYTES, `the first load exceeds ${FIRST_LOAD_BYTES} bytes`);
  assert.ok(link.requests === 1 && link.bytes <= LINK_PAGE_BYTES, `the link page exceeds ${LINK_PAGE_BYTES} bytes`);
});
