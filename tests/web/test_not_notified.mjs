// SPDX-License-Identifier: Apache-2.0
// The console does not claim that somebody is paged before a message has left.
import assert from 'node:assert/strict';
import { goTo, look, receiver, sees, step, withServer } from './harness.mjs';

await withServer(async (server) => {
  const cli = (...words) => server.cli('ricardo', ...words);
  const phone = await receiver();
  await server.addUser('dana', 'responder', 'Dana Miller');
  await cli('provider', 'create', 'hook', 'webhook', '--url', phone.url);
  const contact = await cli('contact', 'add', 'webhook', 'dana', '--user', 'dana', '-q');
  await cli('contact', 'verify', contact, (await phone.take('code')).text.match(/\d{6}/)[0]);
  await cli('policy', 'create', 'shop', '--step', 'dana 30m');
  await cli('service', 'create', 'shop', '--policy', 'shop');
  await cli('alert', 'trigger', 'shop', 'Checkout is slow');
  await phone.take('alert');
  await cli('contact', 'update', contact, '--rule', 'high 20m');
  const waiting = await cli('alert', 'trigger', 'shop', 'Checkout is down', '-q');
  const reason = /Not notified yet: notification rules wait until/;
  const page = await server.open('ricardo', '/');
  const row = (summary) => page.getByRole('row').filter({ hasText: summary });

  for (const [path, name] of [
    ['/', 'dashboard'],
    ['/alerts', 'list'],
  ]) {
    step(`the ${name} gives the reason`);
    await goTo(page, path);
    await page.getByRole(path === '/' ? 'region' : 'columnheader', { name: /Triggered alerts|Assigned to/ }).waitFor();
    await sees(row('Checkout is down'), reason);
    await row('Checkout is slow').filter({ hasNotText: 'Not notified' }).waitFor();
    assert.doesNotMatch(await row('Checkout is down').innerText(), /Paging/);
    await look(page, `not-notified-${name}`);
  }

  step('so do the alert and the CLI');
  await goTo(page, `/alerts/${waiting.slice(4)}`);
  await sees(page.locator('.facts'), reason);
  await sees(page.locator('.notice'), reason);
  await look(page, 'not-notified-alert');
  assert.match(await cli('alert', 'show', waiting), /dana +not notified yet: their notification rules wait until/);
});
