// SPDX-License-Identifier: Apache-2.0
// A company without dependencies: one person names the cause on the page of a link, without JavaScript.
import assert from 'node:assert/strict';
import { PHONE, look, receiver, sees, step, until, withServer } from './harness.mjs';
import { LINK_PAGE_BYTES, addHook, takeLink, weigh } from './links.mjs';

const OWNERS = { postgres: 'di', checkout: 'ana', catalog: 'bo', wiki: 'cy' };

await withServer(async (server) => {
  const call = (method, request) => server.call('ricardo', method, request);
  const state = async (alertId) => (await call('AlertService/GetAlert', { alertId })).alert.state;
  const trigger = (service, summary) =>
    call('AlertService/TriggerAlert', { service, signal: { summary, severity: 'ALERT_SEVERITY_CRITICAL' } });
  const hook = await receiver();
  const people = Object.values(OWNERS);
  for (const user of people) await server.addUser(user, 'responder');
  await server.apply({
    providers: [{ name: 'hook', channel: 'webhook', url: hook.url }],
    policies: people.map((name) => ({ name, steps: [{ users: [name] }] })),
    services: Object.entries(OWNERS).map(([name, policy]) => ({ name, policy })),
  });
  for (const user of people) await addHook(server, hook, user);
  await trigger('checkout', 'More than 5% of payments fail');
  await trigger('postgres', 'The primary database does not accept connections');
  await trigger('catalog', 'Product pages take longer than 5 seconds');
  await trigger('wiki', 'The disk is full');
  const link = await takeLink(hook, 'di');
  const page = await server.stranger({ viewport: PHONE });
  const plain = await server.stranger({ viewport: PHONE, javaScriptEnabled: false });
  const row = (text) => plain.locator('form > .row').filter({ hasText: text });

  step('the page asks for the cause');
  const { requests, bytes } = await weigh(page, link);
  assert.ok(requests === 1 && bytes <= LINK_PAGE_BYTES, `${requests} requests, ${bytes} bytes`);
  await sees(page, 'Which is the cause?');
  await look(page, 'link-outage-question');

  step('one tap acknowledges, and stops the ticked alerts');
  await plain.goto(link);
  await row('wiki').getByRole('checkbox').press('Space');
  await row('postgres')
    .getByRole('button', { name: /This is\s+the cause/ })
    .press('Enter');
  await sees(plain, 'The alerts of checkout and catalog wait while somebody works on ALT-2');
  await until(
    'both alerts wait',
    async () => (await state('ALT-1')) === (await state('ALT-3')) && (await state('ALT-3')).endsWith('SILENCED'),
  );
  await plain.getByRole('link', { name: 'Alerts that wait' }).press('Enter');
  await sees(plain, '2 alerts wait for this one');
  assert.deepEqual(
    await Promise.all(['ALT-1', 'ALT-2', 'ALT-3', 'ALT-4'].map(state)),
    ['SILENCED', 'ACKNOWLEDGED', 'SILENCED', 'TRIGGERED'].map((name) => `ALERT_STATE_${name}`),
  );
  await page.goto(link);
  await look(page, 'link-outage-waiting');

  step("a symptom's link says what it waits for, and pages it again");
  await page.goto(await takeLink(hook, 'bo'));
  await sees(page, /wait for postgres/);
  await sees(page, 'di is working on it');
  await look(page, 'link-outage-symptom');
  await row('catalog').getByRole('button', { name: 'Page them' }).press('Enter');
  await sees(plain, 'The alerts of catalog no longer wait');
  await until('catalog pages', async () => (await state('ALT-3')) === 'ALERT_STATE_TRIGGERED');
  assert.equal(await state('ALT-1'), 'ALERT_STATE_SILENCED');
  await page.reload();
  await sees(page, /behind ALT-2 \(postgres\), until somebody asked for this page/);
  await look(page, 'link-outage-released');
});
