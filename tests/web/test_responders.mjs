// SPDX-License-Identifier: Apache-2.0
// From an escalated alert to an incident with responders: who was paged, what they answered, and what is overdue.
import assert from 'node:assert/strict';
import { PHONE, look, receiver, sees, step, until, withServer } from './harness.mjs';

await withServer(async (server) => {
  const call = (user, method, request) => server.call(user, method, request),
    incidentId = 'INC-1';
  const hook = await receiver();
  await server.cli('ricardo', 'provider', 'create', 'hook', 'webhook', '--url', hook.url);
  for (const [user, name, after] of [
    ['dana', 'Dana Novak', '0s'],
    ['blake', 'Blake Turner', '0s'],
    ['chris', "Chris O'Connor", '0s'],
    ['yuki', 'Yuki Mori', '1800s'],
  ]) {
    await server.addUser(user, 'responder', name);
    const rules = [{ urgency: 'URGENCY_HIGH', after }];
    const { contact } = await call(user, 'ContactService/CreateContact', {
      contact: { user, channel: 'CHANNEL_WEBHOOK', address: user, rules },
    });
    const [code] = /\b\d{6}\b/.exec((await hook.take('code')).text);
    await call(user, 'ContactService/VerifyContact', { contactId: contact.id, code });
  }
  await server.addUser('sam', 'responder', 'Sam Lee'); // without a contact method
  await server.apply({
    teams: [{ name: 'fraud', display_name: 'Risk and fraud', manager: 'ricardo', members: ['yuki'] }],
    policies: [{ name: 'shop', steps: [{ users: ['dana'] }, { users: ['dana'] }, { users: ['blake'] }] }],
    services: [{ name: 'checkout-api', display_name: 'Checkout', policy: 'shop' }],
  });
  await call('ricardo', 'VitalService/CreateVital', {
    vital: { name: 'paid', displayName: 'Payment success', source: 'VITAL_SOURCE_PUSHED', unit: '%', badBelow: '98' },
  });
  await call('ricardo', 'VitalService/PushVital', { name: 'paid', value: '81.4' });
  await call('ricardo', 'AlertService/TriggerAlert', {
    service: 'checkout-api',
    signal: { summary: 'Card payments are failing in Europe', severity: 'ALERT_SEVERITY_CRITICAL' },
  });
  await call('dana', 'AlertService/AddAlertNote', {
    alertId: 'ALT-1',
    text: 'Rolled back **deploy 4812**, no change.',
  });
  await call('dana', 'AlertService/EscalateAlert', { alertId: 'ALT-1' });

  const page = await server.open('dana', '/alerts/1', { timezoneId: 'Europe/Berlin' });
  const click = (name, role = 'button') => page.getByRole(role, { name }).filter({ visible: true }).last().click();
  const responder = (text) =>
    page.getByRole('list', { name: 'Responders' }).getByRole('listitem').filter({ hasText: text }).waitFor();
  const inTimeline = (text) => page.locator('#timeline li').filter({ hasText: text }).waitFor();

  step('declaring keeps the person to whom the alert was escalated, and its note');
  await click('Declare an incident');
  await sees(page, 'Blake Turner will be asked to join.');
  assert.equal(await page.getByRole('dialog').getByLabel('Severity').inputValue(), '2');
  await click(/^Declare$/);
  await responder('Blake Turner');
  await page.locator('#timeline strong').getByText('deploy 4812').waitFor();
  await inTimeline('ALT-1 triggered on Checkout');

  step('responders are found by name, and are "Paged" only when a message has left');
  await click('Add responders');
  const picker = page.getByRole('combobox');
  await picker.fill('Sam Lee');
  await picker.press('Enter');
  await sees(page, 'Sam Lee cannot be paged');
  await click('Cancel');
  await click('Add responders');
  await picker.fill("Chris O'Connor");
  await picker.press('Enter');
  await page.getByRole('button', { name: 'Page Chris' }).waitFor();
  await picker.fill('ri');
  await page.getByRole('option', { name: 'Risk and fraud' }).waitFor();
  await look(page, 'responders-picker');
  await click('Risk and fraud', 'option');
  await click('Page responders');
  await responder(/Chris O'Connor\s*Paged\s*By Webhook at \d\d:\d\d/);
  await responder(/Yuki Mori\s*Not notified yet\s*Notification rules wait until/);
  await inTimeline("Dana Novak added Chris O'Connor and Yuki Mori as responders");
  await call('chris', 'AlertService/AcknowledgeAlert', { alertId: 'ALT-3' });
  await responder(/Chris O'Connor\s*Accepted/);
  await inTimeline("Chris O'Connor accepted the responder request");
  assert.match(await server.cli('dana', 'brief', '1'), /Note on ALT-1[^]*declared[^]*Chris O'Connor +Accepted/);

  step('the dialog says who is paged for a team');
  await server.cli(
    'ricardo',
    'team',
    'create',
    'payments',
    '--display-name',
    'Payments',
    '--member',
    'blake,chris,dana,yuki',
  );
  await server.cli(
    'ricardo',
    'schedule',
    'create',
    'cards',
    '--user',
    'blake',
    '--every',
    'week',
    '--start',
    '2026-01-05T09:00',
    '--timezone',
    'UTC',
    '--owner',
    'team:payments',
  );
  await click('Add responders');
  await picker.fill('Payments');
  await click(/^Payments/, 'option');
  await sees(page, 'Blake Turner is on call for Payments, and is paged first.');
  await look(page, 'responders-team');
  await page.getByLabel('Page every member').check();
  await sees(page, "Everybody in Payments is paged: Blake Turner, Chris O'Connor and Yuki Mori.");
  await click('Page responders');
  await responder(/Blake Turner/);
  await inTimeline("Dana Novak added Blake Turner, Chris O'Connor and Yuki Mori as responders");

  step('the severity and the state are changed in the header');
  await click('Severity: SEV2');
  await click(/^SEV1/);
  await click('Change severity');
  await click('State: Investigating');
  await page.locator('[popover]').getByRole('button', { name: 'Confirm' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Confirm' }).click();
  await page.getByRole('button', { name: 'Severity: SEV1' }).waitFor();
  await page.getByRole('button', { name: 'State: Confirmed' }).waitFor();

  step('both deadlines turn red when they have passed');
  await call('dana', 'IncidentService/PostSitrep', {
    incidentId,
    whatIsBroken: 'Card payments time out at our **main** payment gateway.',
    impact: 'One in three card payments in Europe is failing. Bank transfers work.',
    beingDone: 'Moving traffic to the second gateway. Rolling back the last deploy did not help.',
    who: 'Dana and Blake on the gateway, Chris on customer communications.',
  });
  await click(/^Status update/);
  await page
    .getByRole('textbox', { name: 'What customers read' })
    .fill('Some card payments in Europe are failing. **Bank transfers** still work.');
  await page.getByLabel('Next update').selectOption('Next update in 15 min');
  await look(page, 'incident-post');
  await click('Post to customers');
  await sees(page, 'Promised by');
  await page.locator('.sitrep strong').waitFor();
  await page.getByRole('img', { name: 'Last hour: 81.4' }).waitFor();
  const overdue = page.locator('.deadline dd.fire');
  assert.equal(await overdue.count(), 0);
  await page.clock.setFixedTime(Date.now() + 24 * 60_000);
  await sees(page, 'Customers need an update');
  assert.equal(await overdue.count(), 1);
  await look(page, 'incident');
  await page.clock.setFixedTime(Date.now() + 70 * 60_000);
  await until('the overdue sitrep', async () => (await overdue.count()) === 2);

  step('the tabs and the filter');
  await click('Notes', 'radio');
  await until('only the note', async () => (await page.locator('#timeline li').count()) === 1);
  await call('ricardo', 'AlertService/TriggerAlert', {
    service: 'checkout-api',
    signal: { summary: 'Gateway is slow' },
  });
  await page.getByRole('region', { name: 'Outage' }).getByRole('button', { name: 'Attach an alert' }).click();
  await page.getByRole('dialog').getByRole('combobox').selectOption({ index: 1 });
  await click(/^Attach$/);
  await page.locator('main').getByRole('link', { name: 'Gateway is slow' }).waitFor();
  await look(page, 'incident-alerts');
  await page.setViewportSize(PHONE);
  await click(/^People \d not notified/, 'link');
  await responder('Yuki Mori');
  await look(page, 'incident-people');

  step('on a phone the deadlines stay in view, and the menu resolves');
  await page.getByRole('heading', { name: 'Details' }).scrollIntoViewIfNeeded();
  assert.ok(await page.evaluate(() => scrollY > 200));
  for (const deadline of await overdue.all()) assert.ok((await deadline.boundingBox()).y >= 0);
  await click('More actions');
  await page.locator('[popover]:popover-open').getByRole('button', { name: 'Resolve' }).waitFor();

  step('the addresses with the full number work too');
  await call('dana', 'IncidentService/ChangeIncidentState', { incidentId, to: 'INCIDENT_STATE_RESOLVED' });
  for (const path of ['', '/brief', '/review']) {
    await page.goto(`/incidents/INC-1${path}`);
    await sees(page.locator('main'), path === '/review' ? /Added .* responder/ : /accepted the responder request/i);
  }
});
