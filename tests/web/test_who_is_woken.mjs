// SPDX-License-Identifier: Apache-2.0
// What the service page, the conflicts and the dashboard say about who would be woken, and that they say it once.
import assert from 'node:assert/strict';
import { showProblems } from './forms.mjs';
import { goTo, look, receiver, sees, step, withServer } from './harness.mjs';

const region = (page, name) => page.getByRole('region', { name, exact: true });
const yesterday = new Date(Date.now() - 86_400_000).toISOString().slice(0, 10);

await withServer(async (server) => {
  const call = (method, request) => server.call('ricardo', method, request);
  const phones = await receiver();
  const admin = await server.login();
  await call('ProviderService/CreateProvider', {
    provider: { name: 'phones', channel: 'CHANNEL_WEBHOOK', url: phones.url },
  });
  for (const name of ['blake', 'dana', 'priya'])
    await call('AccessService/GrantRole', { name, role: 'ROLE_RESPONDER' });
  const { contact } = await call('ContactService/CreateContact', {
    contact: { user: 'blake', channel: 'CHANNEL_WEBHOOK', address: 'blake' },
  });
  await call('ContactService/VerifyContact', {
    contactId: contact.id,
    code: /\b\d{6}\b/.exec((await phones.take('code')).title)[0],
  });
  const hours = [{ starts: '06:00', ends: '22:00' }];
  const layers = [{ users: ['dana', 'priya'], unit: 'TURN_UNIT_DAY', firstHandover: `${yesterday}T06:00`, hours }];
  await call('ScheduleService/CreateSchedule', { schedule: { name: 'imported', timeZone: 'UTC', layers } });
  await call('PolicyService/CreatePolicy', {
    policy: { name: 'imported', steps: [{ schedules: ['imported'] }, { users: ['dana', 'blake'] }] },
  });
  await call('ServiceService/CreateService', {
    service: { name: 'shop', policy: 'imported', shadow: true, urgentFrom: 'ALERT_SEVERITY_ERROR' },
  });

  step('the service page says how people are reached, and how many alerts were not urgent');
  for (const severity of ['WARNING', 'INFO', 'CRITICAL']) {
    const { alert } = await call('AlertService/TriggerAlert', {
      service: 'shop',
      signal: { summary: severity, severity: `ALERT_SEVERITY_${severity}` },
    });
    await call('AlertService/ResolveAlert', { alertId: alert.id });
  }
  await goTo(admin, '/services/shop');
  await sees(admin, '2 of 3 recent alerts were not urgent.');
  await sees(admin, 'By webhook through phones');
  await sees(admin, 'No contact method for this urgency');
  await look(admin, 'woken-service');

  step('a person who cannot be paged is one conflict');
  await goTo(admin, '/oncall/imported');
  await sees(region(admin, 'Conflicts'), /\d+ more shifts/);
  assert.equal(await region(admin, 'Conflicts').getByRole('listitem').count(), 2);
  await look(admin, 'woken-conflicts');

  step('the owner of a shadow service sees its problems, and others only once it is live');
  await goTo(admin, '/');
  await showProblems(admin);
  await region(admin, 'People who cannot be paged').waitFor();
  await sees(region(admin, 'Setup warnings'), /Every day, \d+ times in all/);
  await look(admin, 'woken-dashboard');
  const blake = await server.stranger();
  const { url } = await call('SessionService/CreateLoginLink', { owner: 'blake', next: '/' });
  await blake.goto(url.slice(url.indexOf('/login/')));
  await blake.getByRole('button', { name: 'Log in as' }).click();
  await showProblems(blake);
  await sees(region(blake, 'Setup warnings'), 'You depend on one provider');
  assert.equal(await region(blake, 'Setup warnings').getByRole('listitem').count(), 1);
  assert.equal(await region(blake, 'People who cannot be paged').count(), 0);
  await call('ServiceService/UpdateService', { service: { name: 'shop' }, updateMask: 'shadow' });
  await region(blake, 'People who cannot be paged').waitFor();
});
