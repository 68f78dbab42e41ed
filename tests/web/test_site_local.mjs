// SPDX-License-Identifier: Apache-2.0
// The status page on a single server: its local address, component states, Markdown and subscribing.
import assert from 'node:assert/strict';
import { PHONE, look, sees, step, until, withServer } from './harness.mjs';

await withServer(async (server) => {
  const cli = (...words) => server.cli('ricardo', ...words);
  const local = server.output.match(/http:\/\/status\.localhost:\d+/)[0];
  const customer = await server.stranger({ baseURL: local, timezoneId: 'Europe/Berlin' });
  const shows = (path, text) =>
    until(text, async () => (await customer.goto(path)) && (await customer.locator('body').innerText()).includes(text));

  step('the form accepts the address that the server printed');
  const page = await server.login();
  await page.goto('/status-page');
  await page.getByRole('button', { name: 'Create status page' }).click();
  await page.getByLabel('Title').fill('Acme Status');
  await page.getByLabel('URL').fill(`${local}/`);
  await page.getByLabel('Support link').fill('help@example.com');
  await page.getByRole('button', { name: 'Create status page' }).click();
  assert.equal(await page.getByRole('link', { name: 'Open status page' }).getAttribute('href'), local);
  await look(page, 'site-settings');
  await cli('site', 'update', 'status', '--group', 'Card payments,Checkout,Website', '--webhooks');
  await shows('/', 'Website');
  const support = customer.getByRole('link', { name: 'Contact support' });
  assert.equal(await support.getAttribute('href'), 'mailto:help@example.com');
  await look(customer, 'site-ok');

  step('an update in Markdown stands above components with different states');
  const id = await cli('incident', 'declare', 'Internal', '--severity', 'sev1', '--group', 'Card payments', '-q');
  await page.goto(`/incidents/${id}`);
  await page.getByRole('button', { name: /^Status update/ }).click();
  await page.getByRole('checkbox', { name: 'Checkout' }).check();
  await page.getByLabel('State of Checkout').selectOption('Degraded performance');
  await page.getByLabel('Kind').selectOption('Identified');
  await page.getByLabel('What customers read').fill('Pay by **bank transfer**.');
  await look(page, 'site-post');
  await page.getByRole('button', { name: 'Preview' }).click();
  await page.frameLocator('iframe').locator('strong', { hasText: 'bank transfer' }).waitFor();
  await page.frameLocator('iframe').getByText('Degraded performance').waitFor();
  await look(page, 'site-preview');
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'Post to customers' }).click();
  await shows('/', 'Pay by bank transfer.');
  assert.deepEqual(await customer.locator('.component > .state').allInnerTexts(), [
    'Major outage',
    'Degraded performance',
    'Operational',
  ]);
  await customer.locator('.bars .slow').hover();
  await sees(customer, /Degraded performance, \d+ min/);
  await look(customer, 'site-outage');
  for (const path of ['/incidents/1', '/history']) {
    await customer.goto(path);
    await look(customer, `site-${path.split('/')[1]}`);
  }

  step('a tap opens a tooltip, without a script');
  const phone = await server.stranger({ baseURL: local, viewport: PHONE, hasTouch: true, javaScriptEnabled: false });
  await phone.goto('/');
  await phone.locator('.bars .down').tap();
  await sees(phone, /Major outage, \d+ min/);

  step('with an https URL, the local preview still takes a subscription');
  await cli('site', 'update', 'status', '--url', 'https://status.example.com');
  await customer.getByRole('link', { name: 'Subscribe' }).click();
  await customer.getByLabel('Webhook URL').fill(' https://127.0.0.1:1/ ');
  await customer.getByRole('button', { name: 'Subscribe' }).click();
  await customer.getByRole('heading', { name: 'One more step' }).waitFor();
  await look(customer, 'site-notice');
});
