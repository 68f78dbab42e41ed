// SPDX-License-Identifier: Apache-2.0
// An incident's screen offers what the server allows, and shows the common things first.
import assert from 'node:assert/strict';
import { PHONE, goTo, look, sees, step, withServer } from './harness.mjs';

const MINUTE = 60_000;
const SERVICES = ['postgres', 'checkout', 'billing', 'catalog'];

await withServer(async (server) => {
  const call = (method, request, user = 'ricardo') => server.call(user, method, request);
  const ofFirst = (method, request, user) => call(method, { incidentId: 'INC-1', ...request }, user);
  const button = (on, name) => on.getByRole('button', { name, exact: true }).filter({ visible: true }).first();
  const options = (on, label) =>
    on.getByRole('dialog').getByRole('combobox', { name: label, exact: true }).locator('option').allInnerTexts();
  const isOnFirstScreen = async (on, element) => {
    const { y, height } = await element.boundingBox();
    return y >= 0 && y + height <= on.viewportSize().height;
  };
  async function open(on, label) {
    await button(on, 'More actions').click();
    await on.locator('[popover]:popover-open').getByRole('button', { name: label, exact: true }).click();
    await on.getByRole('dialog').waitFor();
  }

  await server.cli('ricardo', 'user', 'profile', 'ricardo', '--timezone', 'Asia/Tokyo');
  await server.addUser('di', 'commander', 'Di');
  await server.addUser('bo', 'responder', 'Bo');
  await call('AccessService/SetCommandRole', { role: 'ROLE_COMMANDER' });
  await call('SiteService/CreateSite', {
    site: { name: 'status', url: 'https://status.example', groups: ['API', 'Search'] },
  });
  await call('PolicyService/CreatePolicy', { policy: { name: 'all', steps: [{ users: ['ricardo'], wait: '3600s' }] } });
  for (const name of SERVICES) {
    const dependsOn = name === 'postgres' ? [] : ['postgres'];
    await call('ServiceService/CreateService', { service: { name, policy: 'all', dependsOn } });
  }
  const trigger = async (service) => {
    const signal = { summary: `${service} is down`, severity: 'ALERT_SEVERITY_CRITICAL' };
    return (await call('AlertService/TriggerAlert', { service, signal })).alert.id;
  };
  await call('IncidentService/DeclareIncident', { alertId: await trigger('postgres'), componentGroups: ['API'] });
  for (const name of SERVICES.slice(1)) await ofFirst('AlertService/AttachAlert', { alertId: await trigger(name) });
  const text = 'The primary database has lost its disk, and the replicas are catching up. '.repeat(4);
  await ofFirst('IncidentService/PostSitrep', { whatIsBroken: text, impact: text, beingDone: text, who: 'Ricardo' });
  await ofFirst('IncidentService/OfferRole', { role: 'INCIDENT_ROLE_COMMUNICATIONS', to: 'bo' });
  await ofFirst('IncidentService/AcceptRole', { role: 'INCIDENT_ROLE_COMMUNICATIONS' }, 'bo');
  await ofFirst('IncidentService/AddNote', { text: 'The failover has begun' });

  step('with symptoms and a long sitrep, a desktop shows the timeline and the outage on its first screen');
  const page = await server.open('ricardo', '/i/1'),
    dialog = page.getByRole('dialog');
  await sees(page, '3 alerts in 3 services wait for it');
  await sees(page, 'The failover has begun');
  await look(page, 'first-screen');
  assert.ok(await isOnFirstScreen(page, page.locator('#timeline').getByText('The failover has begun')));
  assert.ok(await isOnFirstScreen(page, page.getByRole('group', { name: 'Cause ALT-1' })));

  step('a role is offered only to people who can accept it');
  await open(page, 'Offer a role');
  assert.deepEqual(await options(page, 'To'), ['Choose somebody', 'Bo', 'Di', 'ricardo']);
  await dialog.getByRole('combobox', { name: 'Role', exact: true }).selectOption('Communications');
  assert.deepEqual(await options(page, 'To'), ['Choose somebody', 'Di', 'ricardo']);
  await dialog.getByRole('combobox', { name: 'Role', exact: true }).selectOption('Commander');
  assert.deepEqual(await options(page, 'To'), ['Choose somebody', 'Di']);
  await look(page, 'offer');
  await button(dialog, 'Cancel').click();

  step('an announced incident cannot be merged into a quiet one');
  await server.cli('ricardo', 'incident', 'declare', 'A rumour', '--no-announce');
  await call('IncidentService/DeclareIncident', { title: 'Search is slow' });
  await goTo(page, '/i/3');
  await page.getByRole('heading', { name: 'Search is slow' }).waitFor();
  await open(page, 'Merge');
  assert.deepEqual(await options(page, 'Into'), ['INC-1 postgres is down']);
  await button(dialog, 'Cancel').click();

  step('on a phone, Communications reaches the status update first, and cannot take command');
  const phone = await server.open('bo', '/i/1?tab=customers', { viewport: PHONE });
  await sees(phone, 'Key customers');
  const headings = await phone.locator('section.card h2').allInnerTexts();
  assert.deepEqual(headings.slice(-3), ['Status updates', 'Key customers', 'Support tickets']);
  assert.ok(await isOnFirstScreen(phone, button(phone, 'Status update')));
  await look(phone, 'communications');
  await open(phone, 'Take a role');
  assert.deepEqual(await options(phone, 'Role'), ['Operations', 'Scribe', 'Liaison']);
  await button(phone.getByRole('dialog'), 'Cancel').click();
  await button(phone, 'Status update').click();
  await phone.getByRole('textbox', { name: 'What customers read' }).waitFor();

  step('Resolve counts only the alerts that it resolves');
  const startedAt = new Date(Date.now() - 90 * MINUTE).toISOString(),
    endedAt = new Date(Date.now() - 30 * MINUTE).toISOString();
  await ofFirst('StatusService/PostStatus', {
    kind: 'STATUS_KIND_ISSUE',
    body: 'Requests fail.',
    outage: { startedAt },
  });
  await ofFirst('StatusService/PostStatus', {
    kind: 'STATUS_KIND_UPDATE',
    body: 'Better.',
    states: { operational: ['API'] },
  });
  await goTo(page, '/i/1?tab=customers');
  await sees(page, 'Requests fail.');
  await button(page, 'Resolve').click();
  await sees(dialog, 'Also resolve its 1 open alert');
  await sees(dialog, '3 waiting alerts stay open');
  await look(page, 'resolve-waiting');
  await button(dialog, 'Resolve').click();
  await sees(page, 'affected for only part of that time');

  step('an end before the recovery post gives the outage a duration');
  await ofFirst('StatusService/EditStatusPost', { number: 3, outage: { endedAt } });
  await sees(page, /Customers see an outage of 1 h/);

  step('a refusal quotes times in the zone of the fields');
  await button(page, 'Correct times').click();
  await dialog.getByLabel(/^Ended/).fill('2099-01-01T09:00');
  await button(dialog, 'Save').click();
  await sees(dialog, /09:00.* is in the future/);
  assert.doesNotMatch(await dialog.getByRole('alert').innerText(), /UTC/);
  await button(dialog, 'Cancel').click();

  step('components can be ticked only in a post for which they count');
  await button(page, 'Edit post 1').click();
  await dialog.getByRole('checkbox', { name: 'Search' }).waitFor();
  await button(dialog, 'Cancel').click();
  await button(page, 'Edit post 3').click();
  await sees(dialog, 'edit a post from before the outage ended');
  assert.equal(await dialog.getByRole('checkbox').count(), 0);
  await look(page, 'edit-resolved-post');
});
