// SPDX-License-Identifier: Apache-2.0
// An alert goes from Ada to Bo to Cy, and a commander is added to its incident. Their phones are not logged in.
import assert from 'node:assert/strict';
import { formSteps } from './forms.mjs';
import { PHONE, goTo, look, receiver, sees, step, until, withServer } from './harness.mjs';
import { LINK_PAGE_BYTES, addHook, takeLink, weigh } from './links.mjs';

const PEOPLE = { ada: 'Ada Lovelace', bo: 'Bo Chen', cy: 'Cy Okafor', cora: 'Cora Diaz' };
const tap = (page, name) => page.getByRole('button', { name, exact: true }).click();

async function setUp(server, hook) {
  await server.cli('ricardo', 'provider', 'create', 'hook', 'webhook', '--url', hook.url);
  for (const [user, name] of Object.entries(PEOPLE)) {
    await server.addUser(user, 'responder', name);
    await addHook(server, hook, user);
  }
  const layers = [{ users: ['cora'], unit: 'week', first_handover: '2026-01-05T09:00' }];
  await server.apply({
    schedules: [{ name: 'ic', display_name: 'Commanders', time_zone: 'UTC', commanders: true, layers }],
    policies: [
      { name: 'shop', steps: [{ users: ['ada'] }] },
      { name: 'db', steps: [{ users: ['cy'] }] },
    ],
    services: [
      { name: 'shop', display_name: 'Checkout', policy: 'shop' },
      { name: 'db', display_name: 'Postgres', policy: 'db' },
    ],
  });
}

async function handOver(server, hook, phone) {
  await server.call('ricardo', 'AlertService/TriggerAlert', {
    service: 'shop',
    signal: { summary: 'Checkout is slow' },
  });
  const adas = await takeLink(hook, 'ada');
  await phone.goto(adas);
  await phone.getByText('Add a note').click();
  await phone.getByLabel('Note').fill('Rolled back v2.3.1.\nNo change.');
  await look(phone, 'handover-note');
  await tap(phone, 'Add note');
  await phone.getByRole('heading', { name: 'Notes' }).waitFor();

  await server.call('ada', 'AlertService/ReassignAlert', { alertId: 'ALT-1', targets: ['bo'] });
  const bos = await takeLink(hook, 'bo');
  assert.ok((await weigh(phone, bos)).bytes <= LINK_PAGE_BYTES);
  await sees(phone, 'Ada Lovelace reassigned this alert to you.');
  await sees(phone, 'Rolled back v2.3.1.');
  await look(phone, 'handover-new-holder');
  await phone.getByText('Snooze', { exact: true }).click();
  await look(phone, 'handover-snooze');
  await tap(phone, '4 hours');
  await sees(phone, 'You snoozed this');
  await phone.goto(adas);
  await sees(phone, 'It is now with Bo Chen.');

  const loggedIn = await server.open('bo', '/alerts/1', { viewport: PHONE });
  const { confirm, press } = formSteps(loggedIn);
  await sees(loggedIn, 'Snoozed by you');
  await press('More actions');
  await loggedIn.getByText('Move to another service').click();
  await loggedIn.getByRole('combobox', { name: 'Move to service' }).fill('checkout');
  await sees(loggedIn, 'No matching services');
  await loggedIn.keyboard.press('Enter');
  await confirm('Move ALT-1');
  await sees(loggedIn, 'ALT-1 is already in that service');
  await server.call('bo', 'AlertService/MoveAlert', { alertId: 'ALT-1', service: 'db' });

  await phone.goto(await takeLink(hook, 'cy'));
  await sees(phone, 'Bo Chen moved this alert to Postgres.');
  await sees(phone, 'Bo Chen moved it');
  await sees(phone, 'Rolled back v2.3.1.');
  await phone.goto(adas);
  await sees(phone, 'It is now with Cy Okafor, who has not acknowledged yet.');
  assert.equal(await phone.locator('.go').count(), 0);
  await look(phone, 'handover-former-holder');

  await goTo(loggedIn, '/alerts/99');
  await sees(loggedIn, /no alert "ALT-99"$/);
  return loggedIn;
}

async function addCommander(server, hook, phone, room) {
  const { pick, confirm, press } = formSteps(room);
  await server.call('bo', 'IncidentService/DeclareIncident', { title: 'Checkout is down', severity: 2 });
  await goTo(room, '/i/1');
  await press('Add responders');
  await pick('People, teams, schedules or services', 'Incident commander on call');
  await confirm('Page responders');
  await phone.goto(await takeLink(hook, 'cora', 'Bo Chen needs an incident commander'));
  await look(phone, 'handover-commander-request');
  await tap(phone, 'Accept');
  await sees(phone, 'Bo Chen commands it until you do.');
  await look(phone, 'handover-take-command');
  await tap(phone, 'Take command of INC-1');
  await sees(phone, 'You are the commander of INC-1.');
  const requests = async () =>
    (await server.call('ricardo', 'AlertService/ListAlerts', {})).alerts.filter(({ service }) => !service);
  await until('the request to end', async () => (await requests()).every(({ resolvedAt }) => resolvedAt));
  assert.equal((await requests()).length, 1);
}

async function passOnByLink(server, hook, phone) {
  await server.call('ricardo', 'AlertService/TriggerAlert', { service: 'shop', signal: { summary: 'Carts are lost' } });
  await phone.goto(await takeLink(hook, 'ada', 'Carts are lost'));
  await tap(phone, 'Acknowledge');
  await look(phone, 'handover-commands');
  await phone.getByRole('link', { name: 'Move to another service' }).click();
  await phone.getByLabel('Service').selectOption('Postgres');
  await look(phone, 'handover-move');
  await tap(phone, 'Move');
  await sees(phone, 'It is now with Cy Okafor');
  await tap(phone, 'Take it back');
  await sees(phone, 'You acknowledged');
  await phone.getByRole('link', { name: 'Reassign' }).click();
  await phone.getByLabel('To a person').selectOption('Bo Chen');
  await look(phone, 'handover-reassign');
  await tap(phone, 'Reassign');
  await sees(phone, 'It is now with Bo Chen');
  await takeLink(hook, 'bo', 'Carts are lost');

  await server.call('cora', 'IncidentService/OfferRole', {
    incidentId: 'INC-1',
    role: 'INCIDENT_ROLE_SCRIBE',
    to: 'ada',
  });
  await phone.goto(await takeLink(hook, 'ada', 'Scribe'));
  await look(phone, 'handover-role-offer');
  await tap(phone, 'Accept: Scribe');
  await sees(phone, 'You now have the role Scribe of INC-1.');
  await look(phone, 'handover-role-accepted');
}

await withServer(async (server) => {
  const hook = await receiver();
  await setUp(server, hook);
  const phone = await server.stranger({ viewport: PHONE });
  step('notes follow an alert that is reassigned and moved');
  const room = await handOver(server, hook, phone);
  step('a commander who is added to an incident takes command from one page');
  await addCommander(server, hook, phone, room);
  step('a link moves, takes back and reassigns an alert, and accepts a role');
  await passOnByLink(server, hook, phone);
});
