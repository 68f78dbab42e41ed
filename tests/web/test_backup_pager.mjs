// SPDX-License-Identifier: Apache-2.0
// An admin creates a primary pager, sets its secrets, reads the report, and imports an account as a backup.
// No alert is opened while a key is set, so nothing is sent to a vendor.
import assert from 'node:assert/strict';
import { acceptWarnings } from './forms.mjs';
import { look, sees, step, withServer } from './harness.mjs';

const dump = Object.entries({
  '/v2/users': [{ id: 'ann', username: 'ann@example.org', fullName: 'Ann Berg', role: { name: 'User' } }],
  '/v2/teams': [{ id: 't', name: 'Payments' }],
  '/v2/integrations': [{ id: 'i', name: 'Prometheus', type: 'API', enabled: true, teamId: 't' }],
})
  .map(([path, data]) => JSON.stringify({ path, answer: { data } }))
  .join('\n');

await withServer(async (server) => {
  const call = (method, request) => server.call('ricardo', method, request);
  const read = async (name) => (await call('PrimaryPagerService/GetPrimaryPager', { name })).primaryPager;
  await call('ServiceService/CreateService', { service: { name: 'checkout', displayName: 'Checkout' } });

  step('a primary pager is created');
  const page = await server.open('ricardo', '/backup-pager/new?services=checkout'),
    dialog = page.getByRole('dialog');
  await page.getByRole('textbox', { name: 'Name' }).first().fill('PagerDuty');
  await page.getByLabel('Forward alerts').check();
  await page.getByLabel('API URL').fill(new URL(page.url()).origin);
  await look(page, 'backup-form');
  await page.getByRole('button', { name: /^Create/ }).click();
  await sees(page, '/hooks/primary/pagerduty');
  await sees(page, 'Not connected');

  step('without a key Watchfire takes over, which the report shows');
  await server.cli('ricardo', 'alert', 'trigger', 'checkout', 'Card payments time out');
  await sees(page, 'Forwarding failed');
  await sees(page, '1 of 1 alert');

  step('its secrets are set');
  async function setSecret(button, status) {
    await page.getByRole('button', { name: button }).click();
    await dialog.locator('input[type=password]').fill('0123456789abcdef0123456789abcdef');
    await dialog.getByRole('button', { name: 'Save' }).click();
    await sees(page, status);
  }
  await setSecret('Set webhook secret', 'Keys missing');
  await look(page, 'backup-detail');
  await setSecret('Set key: Checkout', 'No webhook yet');
  await page.goto('/services/checkout');
  await sees(page, 'Alerts wait up to 5 min');
  await look(page, 'backup-service');

  step('the import puts its services behind Opsgenie, with their keys');
  await page.goto('/settings/import');
  for (const [label, text] of [
    ['Dump of Opsgenie', dump],
    ['Integration keys (optional)', JSON.stringify({ Prometheus: 'a'.repeat(36) })],
  ])
    await page
      .getByLabel(label)
      .setInputFiles({ name: 'file.json', mimeType: 'text/plain', buffer: Buffer.from(text) });
  await page.getByLabel('Use Watchfire as the backup').check();
  await acceptWarnings(page);
  await page.getByRole('button', { name: 'Preview import' }).click();
  await page.getByRole('button', { name: /^Import \d+ resources/ }).click();
  await sees(page, 'webhook of Opsgenie');
  await look(page, 'backup-import');
  const { services, condition } = await read('opsgenie');
  assert.deepEqual([services, condition.servicesWithoutKey], [['payments'], undefined]);
  assert.ok(!(await call('ServiceService/GetService', { name: 'payments' })).service.shadow);
  await page.goto('/backup-pager');
  await sees(page, 'Not connected');
  await look(page, 'backup-list');
});
