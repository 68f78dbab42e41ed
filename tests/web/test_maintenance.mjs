// SPDX-License-Identifier: Apache-2.0
// "Schedule maintenance" silences and announces in one step, and says so if only one half is saved.
import assert from 'node:assert/strict';
import { formSteps } from './forms.mjs';
import { goTo, look, sees, step, withServer } from './harness.mjs';

await withServer(async (server) => {
  const call = (method, request) => server.call('ricardo', method, request);
  const silences = async () => (await call('SilenceService/ListSilences')).silences ?? [];
  const announcements = async () => (await call('MaintenanceService/ListMaintenances')).maintenances ?? [];
  await server.apply({
    services: [{ name: 'shop', display_name: 'Shop' }],
    sites: [{ name: 'status', display_name: 'Example', url: 'https://status.localhost', groups: ['Checkout'] }],
  });
  const page = await server.open('ricardo', '/services/shop'),
    { field, press, confirm, pick, errorAt } = formSteps(page);

  step('on a service, nothing is announced by default');
  await press('Schedule maintenance');
  await field('Ends').waitFor();
  await look(page, 'maintenance-service');
  await confirm('Schedule maintenance');
  await sees(page, 'New alerts page nobody during that time');
  assert.deepEqual([await silences(), await announcements()], [[], []]);

  step('an invalid announcement is found before anything is silenced');
  await goTo(page, '/maintenance/new');
  await pick('Services to silence', 'Shop');
  await field('Title').fill('Upgrade');
  await sees(page, 'This replaces the maintenance of Shop');
  await field('Include alerts that are already open').check();
  await field('Message').fill('x'.repeat(9000));
  await confirm('Schedule maintenance');
  await errorAt('Message', '8192');
  assert.deepEqual(await silences(), []);

  step('if only the announcement fails, the dialog says so, and a retry sends only the announcement');
  await field('Message').fill('Checkout may be slow.');
  const json = { code: 'resource_exhausted', message: 'too many changes' };
  await page.route('**/CreateMaintenance', (route) => route.fulfill({ status: 429, json }), { times: 1 });
  await confirm('Schedule maintenance');
  await sees(page, /Alerts of Shop are silenced.*The announcement was not published/s);
  await look(page, 'maintenance-half');
  await confirm('Schedule maintenance');
  await page.getByRole('link', { name: 'Upgrade' }).waitFor();
  const [{ endsAt }] = await announcements();
  assert.deepEqual(
    (await silences()).map((one) => [one.service, one.endsAt]),
    [['shop', endsAt]],
  );
});
