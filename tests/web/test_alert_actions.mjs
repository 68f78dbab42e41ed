// SPDX-License-Identifier: Apache-2.0
// An alert's status and actions come from the server, and the common ones come first on a phone.
import assert from 'node:assert/strict';
import { DESK, goTo, look, PHONE, receiver, sees, step, until, withServer } from './harness.mjs';

await withServer(async (server) => {
  const call = (method, request) => server.call('ricardo', method, request);
  const trigger = async (summary, more) =>
    (await call('AlertService/TriggerAlert', { service: 'checkout', signal: { summary, ...more } })).alert.id;
  const stateOf = async (alertId) => (await call('AlertService/GetAlert', { alertId })).alert.state;
  const acknowledged = (id) => until(id, async () => (await stateOf(id)) === 'ALERT_STATE_ACKNOWLEDGED');
  const page = await server.login({ viewport: PHONE });
  const button = (name, within = page) => within.getByRole('button', { name, exact: true });
  const dialog = page.getByRole('dialog');
  async function options(label) {
    await dialog.getByRole('combobox', { name: label }).click();
    await page.getByRole('option').first().waitFor();
    return page.getByRole('option').locator('bdi').allInnerTexts();
  }

  const phone = await receiver();
  await call('ProviderService/CreateProvider', {
    provider: { name: 'phone', channel: 'CHANNEL_WEBHOOK', url: phone.url },
  });
  const { contact } = await call('ContactService/CreateContact', {
    contact: { channel: 'CHANNEL_WEBHOOK', address: 'ricardo' },
  });
  await call('ContactService/VerifyContact', {
    contactId: contact.id,
    code: /\d{6}/.exec((await phone.take('code')).text)[0],
  });
  await call('AccessService/GrantRole', { name: 'vic', kind: 'ACTOR_KIND_USER', role: 'ROLE_VIEWER' });
  const steps = [{ users: ['ricardo'] }, { users: ['ricardo'] }];
  await call('PolicyService/CreatePolicy', { policy: { name: 'platform', steps } });
  for (const service of [{ name: 'checkout' }, { name: 'orders' }, { name: 'trial', shadow: true }])
    await call('ServiceService/CreateService', { service: { ...service, policy: 'platform' } });
  await call('ScheduleService/CreateSchedule', {
    schedule: {
      name: 'ic',
      timeZone: 'UTC',
      commanders: true,
      layers: [{ users: ['ricardo'], unit: 3, firstHandover: '2012-01-02T09:00' }],
    },
  });
  await call('RouteService/CreateRoute', {
    route: { name: 'databases', service: 'checkout', matchers: ['team=db'], toService: 'orders' },
  });

  step('a routed alert says where it came from, also behind its link');
  const routed = await trigger('Replica lags', { key: 'lag', labels: [{ name: 'team', value: 'db' }] });
  await page.goto(new URL((await phone.take('alert')).link).pathname);
  assert.match(await page.locator('dl.facts').innerText(), /Routed from\s+checkout/);
  await page.getByRole('link', { name: 'Move to another service' }).click();
  assert.deepEqual(await page.locator('option').allInnerTexts(), ['Choose…', 'checkout']);
  await page.goto(`/alerts/${routed}`);
  await sees(page, /^Routed from checkout by the route databases/);

  step('a phone acknowledges from the dashboard and from the list');
  const [first, second] = [await trigger('Checkout is failing'), await trigger('Certificate expires today')];
  await goTo(page, '/');
  await button(`Acknowledge ${first}`).waitFor();
  await look(page, 'dashboard-acknowledge');
  const { x, y } = await button(`Acknowledge ${first}`).boundingBox();
  await button(`Acknowledge ${first}`).click();
  await acknowledged(first);
  await sees(page, '2 triggered alerts');
  const underFinger = await page.evaluate(
    (at) => document.elementFromPoint(...at).textContent.trim(),
    [x + 20, y + 10],
  );
  assert.equal(underFinger, 'Acknowledged');
  await look(page, 'dashboard-acknowledged');
  await goTo(page, '/alerts');
  await button(`Acknowledge ${second}`).waitFor();
  await look(page, 'alerts-acknowledge');
  assert.equal(await button(`Acknowledge ${first}`).count(), 0);
  await button(`Acknowledge ${second}`).click();
  await acknowledged(second);

  step('a snoozed alert is Snoozed on the dashboard and in the list');
  await call('AlertService/SnoozeAlert', { alertId: first });
  await sees(page.getByRole('row', { name: 'Checkout is failing' }), 'Snoozed');
  await goTo(page, '/');
  await sees(page.getByRole('row', { name: 'Checkout is failing' }), 'Snoozed');
  await look(page, 'dashboard-snoozed');

  step('the screen leads with Acknowledge, Snooze and Reassign');
  await goTo(page, `/alerts/${routed}`);
  await button('Acknowledge').waitFor();
  const bar = () => page.locator('.respond > button').allInnerTexts();
  assert.deepEqual(await bar(), ['Acknowledge', 'Snooze', 'Reassign', '']);
  assert.ok(await button('Page the incident commander').isVisible());
  assert.ok(!(await button('Redact').isVisible()));
  await look(page, 'alert-leads');
  await button('More actions').click();
  await button('Redact').waitFor();
  assert.equal(await button('Add to incident').count(), 0);
  await look(page, 'alert-menu');

  step('escalating to the person who is being paged says so');
  await call('AccessService/GrantRole', { name: 'bo', kind: 'ACTOR_KIND_USER', role: 'ROLE_RESPONDER' });
  const colleague = await server.stranger();
  const { url } = await call('SessionService/CreateLoginLink', { owner: 'bo', next: `/alerts/${routed}` });
  await colleague.goto(url.slice(url.indexOf('/login/')));
  await colleague.getByRole('button', { name: 'Log in as' }).click();
  await colleague.getByRole('button', { name: /^Escalate: page .* again$/ }).waitFor();
  await colleague.close();

  step('a picker lists only what the server accepts');
  await button('Move to another service').click();
  assert.deepEqual(
    (await options('Move to service')).filter((name) => !/watchfire/i.test(name)),
    ['checkout'],
  );
  await page.reload();
  await button('Reassign').click();
  assert.deepEqual(await options('Reassign to'), ['ricardo']);
  await page.reload();
  await call('AlertService/MergeAlert', { alertId: second, into: first });
  await button('More actions').click();
  await button('Merge').click();
  assert.deepEqual(await options('Merge into'), ['Checkout is failing']);

  step('without the actions, the alert can still be acknowledged');
  await page.route('**/GetAllowedActions', (route) => route.abort());
  await page.reload();
  await sees(page.locator('.badge'), 'Triggered');
  await button('Acknowledge').click();
  await acknowledged(routed);
  await page.unroute('**/GetAllowedActions');

  step('a ticked row that grows is no longer fully ticked');
  await page.setViewportSize(DESK);
  for (const host of [1, 2]) await trigger(`Disk full on db-${host}`);
  await goTo(page, '/alerts');
  await page.getByLabel('Select 2 alerts like').check();
  await sees(page, '2 selected');
  await trigger('Disk full on db-3');
  const grown = page.getByLabel('Select 3 alerts like');
  await grown.waitFor();
  assert.ok(!(await grown.isChecked()));
  await grown.click();
  await sees(page, '3 selected');
  await until('the tick', () => grown.isChecked());
});
