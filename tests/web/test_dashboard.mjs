// SPDX-License-Identifier: Apache-2.0
// What the dashboard and the list of services show to an admin, a responder and a viewer.
import assert from 'node:assert/strict';
import { showProblems } from './forms.mjs';
import { goTo, look, receiver, sees, step, until, withServer } from './harness.mjs';
import { assertPlain } from './plain_text.mjs';
import { DAY, times } from './setups.mjs';

const IDS = ['platform-24-7', 'platform-policy', 'checkout-api', 'orders-db', 'hook-eu', 'priya', 'dana'];
const PEOPLE = { dana: 'Dana Novak', blake: 'Blake Turner', chris: 'Chris Okafor', priya: 'Priya Nair' };
const region = (page, name) => page.getByRole('region', { name });
const actions = (within) => within.getByRole('link').allInnerTexts();

async function company(server) {
  const hook = await receiver(),
    cli = (...words) => server.cli('ricardo', ...words);
  await cli('user', 'set', 'ricardo', 'admin', '--display', 'Ricardo Alves');
  for (const [user, name] of Object.entries(PEOPLE)) await server.addUser(user, 'commander', name);
  await server.addUser('vic', 'viewer', 'Vic Reader');
  const first_handover = new Date(Date.now() - DAY).toISOString().slice(0, 16);
  await server.apply({
    providers: [{ name: 'hook-eu', display_name: 'Pager relay', channel: 'webhook', url: hook.url }],
    schedules: [
      {
        name: 'platform-24-7',
        display_name: 'Platform primary',
        time_zone: 'UTC',
        layers: [{ users: Object.keys(PEOPLE), unit: 'week', first_handover }],
      },
    ],
    policies: [
      { name: 'platform-policy', display_name: 'Platform default', steps: [{ schedules: ['platform-24-7'] }] },
      { name: 'data', display_name: 'Data team', steps: [{ users: ['priya'] }] },
    ],
    services: [
      { name: 'checkout-api', display_name: 'Checkout', policy: 'platform-policy' },
      { name: 'orders-db', display_name: 'Orders database', policy: 'data' },
      ...times(5, (i) => ({ name: `batch-${i}`, display_name: `Batch ${i}`, stage: 'prototype' })),
    ],
  });
  for (const user of ['ricardo', 'dana', 'blake', 'chris']) {
    const contact = await cli('contact', 'add', 'webhook', user, '--user', user, '-q');
    await cli('contact', 'verify', contact, (await hook.take('code')).text.match(/\d{6}/)[0]);
  }
}

async function findings(admin, dana, viewer) {
  step('a person who cannot be paged is named in the folded line of problems, even weeks before their shift');
  for (const page of [admin, dana, viewer]) {
    await sees(page.locator('main section').first(), 'No triggered alerts');
    await sees(page.locator('details:not([open]) > summary'), /Priya Nair. cannot be paged/);
    await showProblems(page);
    await region(page, 'People who cannot be paged').waitFor();
    assert.equal(await region(page, 'People who cannot be paged').locator('li .tile.fire').count(), 1);
    await assertPlain(page, IDS);
  }
  assert.deepEqual(await actions(region(admin, 'People who cannot be paged')), [
    'Add contact method',
    'Create override',
  ]);
  assert.deepEqual(await actions(region(dana, 'People who cannot be paged')), ['Create override']);
  assert.deepEqual(await actions(region(viewer, 'People who cannot be paged')), []);

  step('people with one provider share a row, and so do many services without a policy');
  const rows = (page) => region(page, 'Setup warnings').getByRole('listitem');
  const single = (page) => rows(page).filter({ hasText: 'one provider' });
  assert.match(await single(dana).innerText(), /3 people depend on one provider[^]*Pager relay/);
  assert.deepEqual(await actions(single(dana)), ['Add contact method']);
  assert.deepEqual(await actions(single(admin)), ['Add provider']);
  await sees(rows(admin), /No escalation policy for .*and 2 more/);
  assert.deepEqual(await actions(region(viewer, 'Setup warnings')), []);

  step('only admins see findings about the servers, and only the owner about prototypes');
  await sees(rows(admin), 'Prepare for the loss of a region');
  assert.deepEqual([await rows(dana).count(), await rows(viewer).count()], [1, 1]);
  await look(admin, 'dashboard-admin');
  await dana.reload();
}

async function duties(server, dana) {
  step('a handoff is no triggered alert');
  const { incident } = await server.call('blake', 'IncidentService/DeclareIncident', { title: 'Card payments fail' });
  await server.call('blake', 'IncidentService/OfferRole', {
    incidentId: incident.id,
    role: 'INCIDENT_ROLE_COMMANDER',
    to: 'dana',
  });
  await sees(region(dana, 'Handoff'), 'Blake Turner offers you command');
  await sees(dana, 'No triggered alerts');
  await assertPlain(dana, IDS);
  await dana.getByRole('button', { name: 'Decline' }).click();

  step('another duty has a card that leads to its incident');
  await server.call('blake', 'IncidentService/DeclareIncident', { title: 'Search is slow', firstResponder: 'dana' });
  const duty = region(dana, 'New incident');
  assert.equal(await duty.getByRole('link', { name: 'Open incident' }).getAttribute('href'), '/i/2');
  await look(dana, 'dashboard-duty');
  await assertPlain(dana, IDS);
  await duty.getByRole('button', { name: 'Acknowledge' }).click();
  await duty.waitFor({ state: 'detached' });
}

async function requests(server, dana, admin) {
  step('a responder request and a test wait in cards of their own, and count as no alert');
  await server.call('blake', 'AlertService/CallPeople', {
    targets: ['dana'],
    why: 'We need the database team',
  });
  await server.call('blake', 'AlertService/TriggerAlert', {
    service: 'checkout-api',
    signal: { summary: 'Does this reach you?', test: true },
  });
  await sees(region(dana, 'Test'), 'Does this reach you?');
  await sees(dana, 'No triggered alerts');
  assert.equal(await dana.getByRole('link', { name: /^Alerts \d/ }).count(), 0);
  await look(dana, 'dashboard-requests');

  step('somebody who was not asked sees the request, and is not offered to accept it');
  await goTo(admin, '/alerts');
  await sees(admin, 'No open alerts');
  await look(admin, 'alerts-requests');
  await region(admin, 'Requests and tests').getByRole('link', { name: 'We need the database team' }).click();
  await region(admin, 'Alert details').getByRole('button', { name: 'More actions' }).click();
  await sees(admin, 'Close the request');
  assert.equal(await admin.getByRole('button', { name: /^(Accept|Decline)/ }).count(), 0);
  assert.doesNotMatch(await region(admin, 'Alert details').innerText(), /named directly/);
  await look(admin, 'alerts-request');
  await goTo(admin, '/');
  for (const [card, name] of [
    ['Responder request', 'Accept'],
    ['Test', 'Acknowledge'],
  ]) {
    await region(dana, card).getByRole('button', { name }).click();
    await region(dana, card).waitFor({ state: 'detached' });
  }
}

async function services(server, dana) {
  step('services show their open alerts and who is on call, and follow both');
  const trigger = (summary) =>
    server.call('ricardo', 'AlertService/TriggerAlert', {
      service: 'checkout-api',
      signal: { summary, severity: 'ALERT_SEVERITY_CRITICAL' },
    });
  const { alert } = await trigger('Checkout 5xx rate above 30%');
  await sees(dana.locator('main section').first(), '1 triggered alert');
  await look(dana, 'dashboard-alert');
  await goTo(dana, '/services');
  const first = dana.locator('tbody tr').first();
  await sees(first, '1 triggered');
  assert.match(await first.innerText(), /Checkout[^]*Dana Novak/);
  await sees(dana.getByRole('row', { name: 'Orders database' }), 'Cannot be paged');
  await trigger('Checkout is slow');
  await server.call('dana', 'AlertService/AcknowledgeAlert', { alertId: alert.id });
  await until('both alerts', async () => /1 triggered\s*1 acknowledged/.test(await first.innerText()));
  await assertPlain(dana, IDS);
  await look(dana, 'services');
  await dana.getByRole('link', { name: 'Checkout', exact: true }).click();
  await sees(dana, 'On call in Platform primary');
  await assertPlain(dana, IDS);
}

await withServer(async (server) => {
  await company(server);
  const admin = await server.open('ricardo', '/'),
    dana = await server.open('dana', '/');
  await findings(admin, dana, await server.open('vic', '/'));
  await duties(server, dana);
  await requests(server, dana, admin);
  await services(server, dana);
});
