// SPDX-License-Identifier: Apache-2.0
// What a status update says unless its author changes it, and where invitations lead.
import assert from 'node:assert/strict';
import { look, sees, step, until, withServer } from './harness.mjs';

await withServer(async (server) => {
  const cli = (...words) => server.cli('ricardo', ...words);
  const local = server.output.match(/http:\/\/status\.localhost:\d+/)[0];
  const customer = await server.stranger({ baseURL: local }),
    page = await server.login();
  const click = (name) => page.getByRole('button', { name }).first().click();
  async function stateAfter(text) {
    await until(
      text,
      async () => (await customer.goto('/')) && (await customer.locator('body').innerText()).includes(text),
    );
    return customer.locator('.component > .state').first().innerText();
  }

  step('a confirmed incident is still investigated, and its next update is promised once');
  await cli('site', 'create', 'status', local, '--group', 'API,Website');
  await cli('incident', 'declare', 'Internal', '--group', 'API');
  await cli('incident', 'confirm', '1');
  await page.goto('/i/INC-1');
  await click(/^Status update/);
  await page.getByLabel('State of API').selectOption('Major outage');
  await page.getByLabel('What customers read').fill('Requests fail, and will be back by 05:00');
  await click('Use this');
  await click('Post to customers');
  assert.equal(await stateAfter('Requests fail'), 'Major outage');
  assert.deepEqual(await customer.locator('.updates b').allInnerTexts(), ['Investigating']);
  assert.equal((await customer.locator('body').innerText()).match(/Next update by/g).length, 1);
  await sees(customer, 'No data');
  await look(customer, 'site-no-data');

  step('a post that adds a component improves no other');
  await page.reload();
  await click(/^Status update/);
  assert.ok(await page.getByRole('checkbox', { name: 'API' }).isDisabled());
  await page.getByRole('checkbox', { name: 'Website' }).check();
  await page.getByLabel('What customers read').fill('The website fails too.');
  await click('Post to customers');
  assert.equal(await stateAfter('fails too'), 'Major outage');

  step('a recovery is chosen as a state, and lasts');
  await page.reload();
  await click(/^Status update/);
  await page.getByLabel('State of API').selectOption('Operational');
  await page.getByLabel('What customers read').fill('Requests work again.');
  await look(page, 'post-recovery');
  await click('Post to customers');
  assert.equal(await stateAfter('work again'), 'Operational');
  await cli('status', 'post', '1', 'update', 'We keep watching.');
  assert.equal(await stateAfter('keep watching'), 'Operational');

  step('a new page publishes earlier posts only on request');
  await cli('site', 'delete', 'status', '-y');
  await cli('site', 'create', 'status', local, '--group', 'API,Website');
  await stateAfter('All systems operational');
  await page.goto('/status-page');
  await sees(page, 'does not show 1 ongoing incident');
  await look(page, 'site-hidden-posts');
  await page.getByLabel('Also publish what was posted').check();
  await click('Save status page');
  await stateAfter('keep watching');

  step('invitations warn of a loopback address, and then use the public URL');
  const base = server.url.replace('127.0.0.1', 'localhost');
  await page.goto('/people');
  await click('Invite people');
  await sees(page, 'other computers cannot open');
  await look(page, 'invite-loopback');
  await cli('settings', 'set', '--public-url', base);
  await until('the public URL', async () => (await cli('login', '-q')).startsWith(`${base}/login/link/`));
  assert.equal((await server.call('ricardo', 'AccessService/WhoAmI', {})).consoleUrl, base);
  await page.getByLabel('Email addresses or names').fill('noor');
  await click('Create 1 invitation');
  await sees(page, `${base}/login/link/`);
});
