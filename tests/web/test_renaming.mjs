// SPDX-License-Identifier: Apache-2.0
// The warnings before a silence or a deletion, and renaming services and components.
import assert from 'node:assert/strict';
import { goTo, look, sees, step, withServer } from './harness.mjs';

await withServer(async (server) => {
  const call = (method, request) => server.call('ricardo', method, request);
  await call('ServiceService/CreateService', { service: { name: 'api' } });
  await call('ServiceService/CreateRoutingKey', { service: 'api', name: 'prom' });
  await call('HeartbeatService/CreateHeartbeat', { heartbeat: { name: 'backup', service: 'api', every: '86400s' } });
  await call('SiteService/CreateSite', {
    site: { name: 'status', url: 'https://status.example.net', groups: ['Web', 'API'] },
  });
  await call('SiteService/CreateSubscriber', { subscriber: { address: 'https://127.0.0.1:1/', groups: ['API'] } });
  const page = await server.open('ricardo', '/silences'),
    dialog = page.getByRole('dialog');
  const click = (name, within = page) => within.getByRole('button', { name, exact: true }).click();

  step("a silence's preview names the heartbeat");
  await goTo(page, '/silences/new?service=api&matchers=env!%3Dprod');
  await sees(page, 'Heartbeat backup');
  await look(page, 'silence-monitors');
  await call('HeartbeatService/DeleteHeartbeat', { name: 'backup' });

  step('a renamed service keeps its key, which the delete dialog lists');
  await goTo(page, '/services/api');
  await click('Rename');
  await dialog.getByLabel('New ID').fill('platform-api');
  await look(page, 'service-rename');
  await click('Rename service', dialog);
  await page.getByRole('heading', { name: 'platform-api', level: 1 }).waitFor();
  await goTo(page, '/services/platform-api/edit');
  await click('Delete');
  await sees(page, /integration key .* will stop working.*never used/);
  await click('Cancel', dialog);

  step("a removed component's subscribers are reported, and can be moved");
  await call('SiteService/UpdateSite', { site: { name: 'status', groups: ['Web', 'Public API'] } });
  await goTo(page, '/status-page');
  await sees(page, 'is no longer a component');
  await look(page, 'component-missing');
  await click('Rename component');
  await dialog.getByLabel('New name').fill('Public API');
  await click('Rename component', dialog);
  await page.getByText('is no longer a component').waitFor({ state: 'detached' });
  const { subscribers } = await call('SiteService/ListSubscribers', {});
  assert.deepEqual(subscribers[0].groups, ['Public API']);
});
