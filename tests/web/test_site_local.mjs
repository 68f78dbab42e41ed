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

  step('a phone has the calendar link, and large text breaks no word of the title');
  const hours = (n) => new Date(Date.now() + n * 3_600_000).toISOString();
  await server.call('ricardo', 'MaintenanceService/CreateMaintenance', {
    maintenance: {
      name: 'db',
      displayName: 'Database upgrade',
      body: 'Slow.',
      groups: ['Website'],
      startsAt: hours(24),
      endsAt: hours(26),
    },
  });
  const logo = await page.evaluate(() => {
    const canvas = Object.assign(document.createElement('canvas'), { width: 240, height: 60 });
    canvas.getContext('2d').fillRect(0, 0, 240, 60);
    return canvas.toDataURL();
  });
  await server.call('ricardo', 'SiteService/UpdateSite', { site: { name: 'status', logo }, updateMask: 'logo' });
  const size = customer.viewportSize();
  await customer.setViewportSize(PHONE);
  await until('the logo', async () => (await customer.goto('/')) && customer.locator('.brand img').count());
  await sees(customer, 'Add to calendar');
  await look(customer, 'site-planned');
  // A phone's text zoom enlarges only the letters, and no lengths in em.
  for (const width of [390, 320])
    for (let px = 16; px <= 38; px += 2) {
      await customer.setViewportSize({ ...PHONE, width });
      const lines = await customer.evaluate((px) => {
        const title = document.querySelector('.brand bdi');
        title.style.fontSize = `${px}px`;
        return [title.firstChild, title.lastChild.firstChild].map((word) => {
          const range = new Range();
          range.selectNodeContents(word);
          range.setStart(word, word.data.search(/\S/));
          return range.getClientRects().length;
        });
      }, px);
      assert.deepEqual(lines, [1, 1], `${width} px wide, with text of ${px} px`);
    }
  await customer.setViewportSize(size);

  step('with an https URL, the local preview still takes a subscription');
  await cli('site', 'update', 'status', '--url', 'https://status.example.com');
  await customer.getByRole('link', { name: 'Subscribe' }).click();
  await customer.getByLabel('Webhook URL').fill(' https://127.0.0.1:1/ ');
  await customer.getByRole('button', { name: 'Subscribe' }).click();
  await customer.getByRole('heading', { name: 'One more step' }).waitFor();
  await look(customer, 'site-notice');
});
