// SPDX-License-Identifier: Apache-2.0
// On a phone: an outage names its components, a post follows the incident's, and a state is corrected next morning.
// Also the list of subscribers, and the public page with a dark logo and with large text.
import assert from 'node:assert/strict';
import { PHONE, look, sees, step, until, withServer } from './harness.mjs';
import { mailbox } from './mailbox.mjs';

const BLACK_PIXEL =
  'data:image/png;base64,iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNgYGD4DwABBAEAgLvRWwAAAABJRU5ErkJggg==';
const hoursAgo = (hours) => new Date(Date.now() - hours * 3_600_000).toISOString().slice(0, 16);

await withServer(async (server) => {
  const cli = (...words) => server.cli('ricardo', ...words);
  const call = (method, request) => server.call('ricardo', method, request);
  const site = server.output.match(/http:\/\/status\.localhost:\d+/)[0];
  const customer = await server.stranger({ baseURL: site, viewport: PHONE, bypassCSP: true }),
    page = await server.login();
  const click = (name) => page.getByRole('button', { name }).first().click();
  const published = (path, text) =>
    until(text, async () => (await customer.goto(path)) && (await customer.locator('body').innerText()).includes(text));
  await page.setViewportSize(PHONE);
  const { provider } = await mailbox();
  await call('ProviderService/CreateProvider', { provider });
  await call('SiteService/CreateSite', {
    site: {
      name: 'status',
      displayName: 'Northwind Status',
      url: site,
      groups: ['API', 'Search'],
      logo: BLACK_PIXEL,
      mailProvider: provider.name,
    },
  });

  step('an outage that is added afterwards needs a component');
  await cli('incident', 'declare', 'Search is down');
  await cli('incident', 'resolve', '1');
  await page.goto('/i/1?tab=customers');
  await click('New update');
  const start = hoursAgo(3);
  await page.getByLabel('Started').fill(start);
  await page.getByLabel('Ended').fill(new Date(Date.parse(`${start}Z`) + 3_600_000).toISOString().slice(0, 16));
  await sees(page, 'Subscribers are not notified');
  await click('Post to customers');
  await sees(page, 'Select the affected components');
  await look(page, 'outage-needs-component');
  await page.getByRole('checkbox', { name: 'Search' }).check();
  await page.getByLabel('State of Search').selectOption('Degraded performance');
  await click('Post to customers');
  await published('/', 'Degraded performance for 1 h');

  step('its state is corrected');
  await click('Edit post 1');
  await page.getByLabel('State of Search').selectOption('Major outage');
  await look(page, 'correct-state');
  await click('Save');
  await published('/', 'Major outage for 1 h');

  step('a component that is added to the incident is in its next post');
  await cli('incident', 'declare', 'Errors', '--group', 'API');
  await cli('status', 'post', '2', 'investigating', 'Requests are slow.');
  await cli('incident', 'update', '2', '--group', 'API,Search');
  await page.goto('/i/2?tab=customers');
  await click('New update');
  await page.getByLabel('State of Search').selectOption('Degraded performance');
  await page.getByLabel('What customers read').fill('Search is slow too.');
  await click('Post to customers');
  await published('/', 'Affects API and Search');

  step('after the resolution, only the posts from before it have states');
  await cli('incident', 'resolve', '2');
  await cli('status', 'post', '2', 'resolved', 'It is over.');
  await click('Edit post 3');
  await sees(page, 'Subscribers are not notified again');
  assert.equal(await page.getByLabel('State of API').count(), 0);
  await click('Cancel');
  await click('Edit post 2');
  await page.getByLabel('State of API').selectOption('Partial outage');
  await click('Save');
  await published('/', 'Partial outage for');

  step('all subscribers can be listed');
  for (let i = 1; i <= 14; i++)
    await call('SiteService/CreateSubscriber', { subscriber: { address: `customer${i}@example.org` } });
  await page.goto('/status-page');
  await click('Show more subscribers');
  await sees(page, 'customer1@example.org');
  await look(page, 'subscribers');

  step('a bad address leads back to the form');
  await customer.goto('/subscribe');
  await customer.getByLabel('Email address').fill('nobody@nowhere');
  await customer.getByRole('button', { name: 'Subscribe' }).click();
  await sees(customer, 'Enter an email address, such as');
  await look(customer, 'bad-address');
  await customer.getByRole('link', { name: 'Back to the form' }).click();
  await customer.getByLabel('Email address').waitFor();

  step('a dark logo shows in dark mode, and large text breaks no word');
  await customer.goto('/history');
  await look(customer, 'history');
  await customer.emulateMedia({ colorScheme: 'dark' });
  await customer.goto('/');
  const backdrop = await customer.locator('.brand img').evaluate((logo) => getComputedStyle(logo).backgroundColor);
  assert.equal(backdrop, 'rgb(255, 255, 255)');
  await customer.evaluate(() => (document.documentElement.style.fontSize = '200%'));
  const broken = await customer.locator('.brand bdi, h1, h2, .list b[dir]').evaluateAll((headings) =>
    headings.flatMap(({ firstChild }) =>
      [...firstChild.data.matchAll(/\S+/g)].flatMap(({ 0: word, index }) => {
        const range = document.createRange();
        range.setStart(firstChild, index);
        range.setEnd(firstChild, index + word.length);
        return range.getClientRects().length > 1 ? [word] : [];
      }),
    ),
  );
  assert.deepEqual(broken, []);
  if (process.env.WF_PICTURES)
    await customer.screenshot({ path: `${process.env.WF_PICTURES}/large-text.png`, fullPage: true });
});
