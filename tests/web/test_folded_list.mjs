// SPDX-License-Identifier: Apache-2.0
// In a storm, the lists of alerts show problems: similar alerts share a row, and a cause stands for its symptoms.
import assert from 'node:assert/strict';
import { DESK, goTo, look, PHONE, receiver, sees, step, withServer } from './harness.mjs';
import { times } from './setups.mjs';

await withServer(async (server) => {
  const call = (method, request) => server.call('ricardo', method, request);
  async function trigger(service, summary, labels = {}) {
    const signal = {
      summary,
      severity: 'ALERT_SEVERITY_CRITICAL',
      labels: Object.entries(labels).map(([name, value]) => ({ name, value })),
    };
    return (await call('AlertService/TriggerAlert', { service, signal })).alert.id;
  }
  const crash = (i) =>
    trigger('cluster', `Pod web-${i} is crash looping`, { alertname: 'KubePodCrashLooping', pod: `web-${i}` });
  const counts = async () => (await call('AlertService/ListAlerts', { open: true, count: true })).counts;
  const page = await server.login({ viewport: PHONE });
  const button = (name, within = page) => within.getByRole('button', { name, exact: true }).first();
  const bar = page.getByRole('toolbar');
  async function isOnFirstScreen(text) {
    const { y, height } = await page.getByRole('table').getByRole('link', { name: text }).boundingBox();
    assert.ok(y + height < PHONE.height - 100, `${text} is below the first screen`);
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
  await call('PolicyService/CreatePolicy', { policy: { name: 'p', steps: [{ users: ['ricardo'] }] } });
  for (const name of ['cluster', 'postgres'])
    await call('ServiceService/CreateService', { service: { name, policy: 'p' } });
  for (const name of ['checkout', 'catalog'])
    await call('ServiceService/CreateService', { service: { name, policy: 'p', dependsOn: ['postgres'] } });

  step('among 200 crashing pods, the database alert is on the first screen of a phone');
  const database = await trigger('cluster', 'The database is down', { alertname: 'DatabaseDown' });
  await crash(0);
  for (let i = 1; i < 200; i += 50) await Promise.all(times(Math.min(50, 200 - i), (k) => crash(i + k)));
  await goTo(page, '/');
  await sees(page, '201 triggered alerts');
  await sees(page, '200 similar alerts');
  await sees(page, 'Acknowledge my 201 alerts');
  await isOnFirstScreen('The database is down');
  await look(page, 'folded-dashboard');
  await goTo(page, '/alerts');
  await sees(page, '2 problems, 201 alerts');
  await isOnFirstScreen('The database is down');
  await look(page, 'folded-storm');

  step('a row opens, and a search matches whole labels');
  await page.getByRole('link', { name: 'Pod web-0 is crash looping' }).click();
  await sees(page, '25 of 200 alerts');
  await look(page, 'folded-opened');
  await page.getByRole('searchbox').fill('pod=web-7');
  await sees(page, '1 of 1 alert');
  await page.getByRole('link', { name: 'Back to the list' }).click();
  for (const text of ['-crash', 'alertname: DatabaseDown']) {
    await page.getByRole('searchbox').fill('');
    await sees(page, '2 problems');
    await page.getByRole('searchbox').fill(text);
    await sees(page, '1 of 1 alert');
    await sees(page, 'The database is down');
  }

  step("selecting a row selects its 200 alerts, and the service's page still finds the triggered one");
  await page.getByRole('searchbox').fill('');
  await page.getByLabel('Select 200 alerts like ALT-2').check();
  await sees(page, '200 selected');
  await look(page, 'folded-selected');
  await button('Acknowledge', bar).click();
  await sees(page, 'Acknowledged 200 alerts');
  assert.equal((await counts()).triggered, 1);
  await goTo(page, '/services/cluster?view=alerts');
  await sees(page, '1 triggered alert');
  await page.getByRole('link', { name: 'Activity 201' }).waitFor();
  await sees(page, '200 similar alerts');
  await look(page, 'folded-service');
  await call('AlertService/ResolveAlert', { alertId: database });

  step("the dashboard's button acknowledges the whole row");
  await page.setViewportSize(DESK);
  for (const i of [200, 201]) await crash(i);
  await goTo(page, '/');
  await button('Acknowledge 2 alerts like ALT-202').click();
  await sees(page, '202 similar alerts');
  await page.setViewportSize(PHONE);

  step('a cause stands for its symptoms, which have their own rows where a filter hides it');
  const cause = await trigger('postgres', 'postgres is down');
  await call('AlertService/AcknowledgeAlert', { alertId: cause });
  await trigger('checkout', 'Checkout fails');
  await trigger('checkout', 'Payments are slow');
  await trigger('catalog', 'Catalog fails');
  await goTo(page, '/alerts');
  await sees(page, '2 problems, 206 alerts');
  await look(page, 'folded-cause');
  await page.getByRole('link', { name: '+3 symptoms in 2 services' }).click();
  await sees(page, '3 of 3 alerts');
  await goTo(page, '/alerts?service=catalog');
  await sees(page, '1 of 1 alert');
  await sees(page, /Waiting for postgres \(/);
  await look(page, 'folded-symptom');

  step('symptoms are Waiting and not Silenced, and the dashboard names their cause');
  await goTo(page, '/alerts');
  await page.getByRole('link', { name: 'Waiting 3' }).click();
  await sees(page, '3 of 3 alerts');
  await look(page, 'folded-waiting');
  await page.getByRole('link', { name: 'Silenced', exact: true }).click();
  await sees(page, 'No alerts match');
  await goTo(page, '/');
  await sees(page, 'Still open: 203 acknowledged or snoozed, 3 waiting');
  await sees(
    page.getByRole('region', { name: 'Waiting alerts' }),
    /Waiting for postgres.*postgres is down.*3 alerts of/s,
  );
  await look(page, 'folded-dashboard-waiting');
  await goTo(page, '/services');
  await sees(page.getByRole('row', { name: /checkout/ }), '2 waiting');

  step('Select all resolves the cause, and none of its symptoms');
  await page.setViewportSize(DESK);
  await goTo(page, '/alerts');
  await sees(page, '2 problems');
  await page.getByRole('checkbox', { name: 'Select all' }).click();
  await sees(page, '203 selected');
  await button('Resolve', bar).click();
  await sees(page, `Symptoms of ${cause} that are not selected stay open`);
  await button('Resolve 203 alerts').click();
  await sees(page, '3 of 3 alerts');
  await sees(page, 'Waiting to recover after postgres');
  assert.equal((await counts()).silenced, 3);

  step('production has its own row, a row names what differs, and a silence keeps to its cluster');
  await page.setViewportSize(PHONE);
  const restart = (cluster, namespace) =>
    trigger('cluster', 'Pod restarts', { alertname: 'Restart', cluster, namespace });
  const staging = await restart('staging', 'batch');
  await restart('staging', 'shop');
  await restart('prod', 'payments');
  await goTo(page, '/alerts?state=triggered');
  await sees(page, '2 problems, 3 alerts');
  await sees(page.getByRole('row', { name: /staging/ }), /2 similar alerts\s+namespace differs/);
  await look(page, 'folded-places');
  await goTo(page, `/alerts/${staging}`);
  await button('More actions').last().click();
  await button('Silence alerts like this').click();
  await sees(page, 'Matches 2 open alerts');
  await page.getByRole('checkbox', { name: /cluster:/ }).uncheck();
  await sees(page, 'Matches 3 open alerts');
  await sees(page, 'in every cluster');
  await look(page, 'folded-silence');

  step('maintenance names its dependents before it is booked, and when it is edited');
  await goTo(page, '/services/postgres');
  await button('Schedule maintenance').click();
  await sees(page, /2 other services depend on what this silences:.*catalog.*checkout.*you are paged once/s);
  await look(page, 'maintenance-dependents');
  await button('Schedule maintenance', page.getByRole('dialog')).click();
  await page.getByRole('dialog').waitFor({ state: 'detached' });
  const [{ name }] = (await call('MaintenanceService/ListMaintenances', {})).maintenances;
  await goTo(page, `/maintenance/${name}/edit`);
  await sees(page, '2 other services depend on');
  await look(page, 'maintenance-edit-dependents');
});
