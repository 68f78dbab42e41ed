// SPDX-License-Identifier: Apache-2.0
// Triage in the browser, with no CLI call: a storm, filters, bulk actions, notes, silences and the palette.
import assert from 'node:assert/strict';
import { DESK, goTo, look, PHONE, receiver, sees, step, until, withServer } from './harness.mjs';
import { LONG, times } from './setups.mjs';

await withServer(async (server) => {
  const call = (method, request) => server.call('ricardo', method, request);
  const trigger = async (service, summary, more) =>
    (await call('AlertService/TriggerAlert', { service, signal: { summary, ...more } })).alert.id;
  const open = async (filter) =>
    (await call('AlertService/ListAlerts', { open: true, pageSize: 1000, ...filter })).alerts ?? [];
  const page = await server.login({ viewport: PHONE, timezoneId: 'Asia/Kolkata' });
  const button = (name, within = page) => within.getByRole('button', { name, exact: true }).first();
  const dialog = page.getByRole('dialog'),
    bar = page.getByRole('toolbar'),
    panel = page.getByRole('region', { name: 'Alert details' });
  async function pick(label, text) {
    await page.getByRole('combobox', { name: label }).last().fill(text);
    await page.getByRole('listbox').getByRole('option', { name: text }).first().click();
  }

  await goTo(page, '/alerts');
  await sees(page, 'No open alerts');
  await look(page, 'alerts-empty');
  await goTo(page, '/alerts/9');
  await page.getByRole('alert').getByText('ALT-9').waitFor();
  await goTo(page, '/');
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
  await call('PolicyService/CreatePolicy', {
    policy: { name: 'platform', steps: [{ users: ['ricardo'] }, { users: ['ricardo'] }] },
  });
  for (const name of ['checkout', 'orders'])
    await call('ServiceService/CreateService', { service: { name, policy: 'platform' } });

  step('a storm of 40 is closed in at most 5 taps from the dashboard');
  await Promise.all(times(40, (i) => trigger('orders', `Disk full on db-${i}`)));
  await page.evaluate(() => addEventListener('pointerdown', () => (window.taps = (window.taps ?? 0) + 1), true));
  await page.locator('.tabbar').getByRole('link', { name: 'Alerts' }).click();
  await button('Select all 40').click();
  await button('Resolve', bar).click();
  await button('Resolve 40 alerts').click();
  await sees(page, 'No open alerts');
  assert.deepEqual(await open(), []);
  assert.ok((await page.evaluate(() => window.taps)) <= 5);

  step("a page's link leads to the console");
  await page.goto(new URL((await phone.take('alert')).link).pathname);
  await look(page, 'link-page');
  await page.getByRole('link', { name: 'Open in console' }).click();
  await page.locator('.tabbar').waitFor();
  assert.match(page.url(), /\/alerts/);

  step('filters survive a reload, and "select all" takes every match but no later alert');
  await page.setViewportSize(DESK);
  await Promise.all(times(120, (i) => trigger('orders', `Queue ${i} is stuck`)));
  await trigger('checkout', 'Queue depth above 10,000', { severity: 'ALERT_SEVERITY_WARNING' });
  await goTo(page, '/alerts');
  await page.getByRole('searchbox').fill('queue');
  await pick('Service', 'orders');
  await page.reload();
  await sees(page, '1 problem, 120 alerts');
  await page.getByRole('link', { name: 'is stuck' }).click();
  await sees(page, '25 of 120 alerts');
  await button('Show more').click();
  await sees(page, '50 of 120 alerts');
  await page.getByRole('checkbox', { name: 'Select all' }).click();
  await sees(page, '120 selected');
  await trigger('orders', 'Queue worker has crashed');
  await button('Acknowledge', bar).click();
  await sees(page, 'Acknowledged 120 alerts');
  assert.equal((await open({ state: 'ALERT_STATE_TRIGGERED' })).length, 2);
  await page.getByRole('link', { name: 'Back to the list' }).click();
  await page.getByRole('searchbox').fill('nothing like this');
  await sees(page, 'hide 122 open alerts');
  await button('Clear search and filters').click();

  step('a selection is snoozed, reassigned and merged');
  await page.getByRole('link', { name: 'is stuck' }).click();
  for (const [verb, done] of [
    ['Snooze', 'Snoozed 2'],
    ['Reassign', 'Reassigned 2'],
    ['Merge', 'Merged 1'],
  ]) {
    if (verb === 'Merge') await goTo(page, '/alerts?same=ALT-160');
    for (const id of ['ALT-159', 'ALT-160']) await page.getByLabel(`Select ${id}`).check();
    await button(verb, bar).click();
    if (verb === 'Reassign') await pick('Reassign to', 'ricardo');
    await button(`${verb} 2 alerts`).click();
    await sees(page, done);
  }
  await goTo(page, '/alerts');
  await sees(page, '4 problems, 121 alerts');
  await page.getByRole('link', { name: '1 merged alert' }).click();
  await sees(page, '1 of 1 alert');
  await sees(page, 'Merged into ALT-160');

  step('an alert is snoozed until the morning, and moved to another service');
  await goTo(page, '/alerts/158');
  await button('Snooze').click();
  await dialog.getByRole('combobox').selectOption('until');
  await look(page, 'snooze-until');
  await button('Snooze ALT-158').click();
  await sees(page, /Pages again.*09:00/);
  await button('More actions').click();
  await button('Move to another service').click();
  await pick('Move to service', 'checkout');
  await look(page, 'move');
  await button('Move ALT-158').click();
  await sees(page, /moved ALT-158 from orders to checkout/);
  await call('AlertService/MoveAlert', { alertId: 'ALT-158', service: 'orders' });
  await call('AlertService/AcknowledgeAlert', { alertId: 'ALT-158' });

  step('a note shows again when the alert recurs');
  const signal = {
    key: '5xx',
    severity: 'ALERT_SEVERITY_CRITICAL',
    source: 'checkout-fra-2',
    runbookUrl: 'https://example.org/5xx',
    labels: [{ name: 'env', value: 'production' }],
  };
  const first = await trigger('checkout', 'Checkout "5xx" rate above 30%', signal);
  await goTo(page, `/alerts/${first.slice(4)}`);
  await sees(page, /Assigned to you. (Not notified yet: .*)?Escalates in \d:\d\d/);
  await page.keyboard.press('a');
  await sees(page, 'Acknowledged by you');
  await page.getByRole('textbox', { name: 'Note' }).fill('Restart the <b>gateway</b>');
  await button('Add note').click();
  await page.locator('.note').waitFor();
  const { lines } = await call('AlertService/ProveAlert', { alertId: first });
  assert.equal(
    await page.locator('.log time').first().innerText(),
    new Date(lines[0].at).toLocaleTimeString('en-GB', { timeZone: 'Asia/Kolkata' }),
  );
  await button('More actions').click();
  await look(page, 'alert');
  await button('Unacknowledge').click();
  await sees(page, 'Assigned to you.');
  await button('Resolve').click();
  await page.getByLabel('No action was needed').check();
  await button(`Resolve ${first}`).click();
  await sees(page, /Resolved by you.*No action was needed/);
  await trigger('checkout', 'Checkout "5xx" rate above 35%', signal);
  await goTo(page, '/alerts');
  await page.getByLabel('Select ALT-162').check();
  await look(page, 'alerts');
  await page.getByRole('table').getByRole('link', { name: 'above 35%' }).click();
  await panel.getByRole('region', { name: 'Earlier occurrences' }).getByText('Restart the <b>gateway</b>').waitFor();
  await look(page, 'alerts-panel');

  step('alerts like this are silenced');
  await button('More actions', panel).click();
  await button('Silence alerts like this').click();
  await sees(page, 'Matches 1 open alert');
  await look(page, 'alert-silence');
  await button('Create silence', dialog).click();
  await until('the silence', async () => (await open({ state: 'ALERT_STATE_SILENCED' })).length === 1);

  step('an alert is created by hand, and its long text fits a small phone');
  await button('Create alert').click();
  await pick('Service', 'checkout');
  await dialog.getByLabel('Summary').fill(LONG);
  await button('Create and page').click();
  await panel.getByRole('heading', { name: 'The primary' }).waitFor();
  await page.setViewportSize({ ...PHONE, width: 320 });
  await button('Close', panel).click();
  await button('Filters').click();
  await look(page, 'alerts-filters');
  await page.setViewportSize(DESK);

  step('the palette finds alerts, incidents, services, people and other resources');
  await call('IncidentService/DeclareIncident', { title: 'Payments are down' });
  await call('IncidentService/ChangeIncidentState', { incidentId: 'INC-1', to: 'INCIDENT_STATE_RESOLVED' });
  await call('AccessService/GrantRole', { name: 'vic', kind: 'ACTOR_KIND_USER', role: 'ROLE_VIEWER' });
  await call('HolidayCalendarService/CreateHolidayCalendar', { holidayCalendar: { name: 'bavaria' } });
  await page.keyboard.press('Control+k');
  for (const [text, name] of [
    ['bavaria', 'bavaria Holiday calendar'],
    ['payments', 'Payments are down Incident'],
    ['vic', 'vic Person'],
    ['db-7', 'Resolved alert'],
    ['checkout', 'checkout Service'],
  ]) {
    await dialog.getByRole('combobox').fill(text);
    await dialog.getByRole('option', { name }).waitFor();
  }
  await look(page, 'palette-search');
  await dialog.getByRole('option', { name: 'Queue depth' }).click();
  await page.getByRole('heading', { name: 'Queue depth' }).waitFor();

  step('a viewer has no controls');
  const viewer = await server.stranger();
  const { url } = await call('SessionService/CreateLoginLink', {
    owner: 'vic',
    next: '/alerts?same=ALT-100&alert=161',
  });
  await viewer.goto(url.slice(url.indexOf('/login/')));
  await viewer.getByRole('button', { name: 'Log in as' }).click();
  await sees(viewer, 'No notes.');
  await sees(viewer, 'Show more');
  assert.deepEqual((await viewer.getByRole('main').getByRole('button').allInnerTexts()).filter(Boolean), ['Show more']);
  assert.equal(await viewer.getByRole('checkbox').count(), 0);
});
