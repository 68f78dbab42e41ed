// SPDX-License-Identifier: Apache-2.0
// One database fails in a company without dependencies: naming the cause, the symptoms, and the proposals afterwards.
import assert from 'node:assert/strict';
import { PHONE, goTo, look, receiver, sees, step, until, withServer } from './harness.mjs';

const SERVICES = [
  ['checkout', 'Checkout', 'payments', 'Checkout answers 5xx for 40% of requests'],
  ['billing', 'Billing', 'payments', 'Invoices cannot be written'],
  ['catalog', 'Catalog', 'search', 'Product pages time out'],
  ['mailer', 'Mailer', '', 'The queue is growing'],
  ['office', 'Office Wi-Fi', '', 'An access point is down'],
  ['network', 'Network', 'data', 'Packet loss in rack 4'],
  ['postgres', 'Postgres', 'data', 'postgres is down'],
];

await withServer(async (server) => {
  const call = (method, request, user = 'ricardo') => server.call(user, method, request);
  const alertOf = async (alertId) => (await call('AlertService/GetAlert', { alertId })).alert;
  const waits = async (alertId) => {
    const { hold, ackHold } = await alertOf(alertId);
    return (hold ?? ackHold)?.kind === 'HOLD_KIND_DEPENDENCY';
  };
  const trigger = async (service, summary, key = service) => {
    const signal = { key, summary, severity: 'ALERT_SEVERITY_CRITICAL' };
    return (await call('AlertService/TriggerAlert', { service, signal })).alert.id;
  };
  const createService = (service) => call('ServiceService/CreateService', { service });
  await server.addUser('di', 'commander', 'Di');
  await server.addUser('bo', 'responder', 'Bo');
  const phone = await receiver();
  await call('ProviderService/CreateProvider', {
    provider: { name: 'phone', channel: 'CHANNEL_WEBHOOK', url: phone.url },
  });
  // Di has no contact method, so nobody is woken for the database.
  const contact = await server.cli('bo', 'contact', 'add', 'webhook', 'bo', '-q');
  await server.cli('bo', 'contact', 'verify', contact, /\d{6}/.exec((await phone.take('code')).text)[0]);
  for (const name of ['Payments', 'Search', 'Data'])
    await call('TeamService/CreateTeam', { team: { name: name.toLowerCase(), displayName: name } });
  for (const name of ['di', 'bo'])
    await call('PolicyService/CreatePolicy', { policy: { name, steps: [{ users: [name], wait: '3600s' }] } });
  const ids = {};
  for (const [name, displayName, team, summary] of SERVICES) {
    const [policy, dependsOn] = name === 'postgres' ? ['di', ['network']] : ['bo', []];
    await createService({ name, displayName, team, policy, dependsOn, manager: name === 'checkout' ? 'di' : '' });
    ids[name] = await trigger(name, summary);
  }
  ids.second = await trigger('checkout', 'Checkout is slow', 'slow');
  await server.cli('di', 'incident', 'declare', 'The shop is down');

  const page = await server.open('di', '/i/1', { viewport: PHONE });
  const button = (name, on = page) => on.getByRole('button', { name });
  const other = await server.open('bo', '/i/1', { viewport: PHONE });

  step('somebody who is not involved is refused, and attaches nothing');
  await sees(other, 'Acknowledge one of these alerts first, or ask the commander');
  await button(/This is the cause: .Mailer/, other).click();
  await sees(other, /acknowledge it or one of the other alerts first/);
  assert.ok(!(await alertOf(ids.mailer)).incidentId);

  step('the commander names the cause with one tap, and learns that nobody works on it');
  await sees(page, /8 alerts in 7 services began within \d minutes?\. Which is the cause\?/);
  await page.getByRole('checkbox', { name: /Office/ }).uncheck();
  await look(page, 'outage-question');
  await button(/This is the cause: .Postgres/).click();
  await sees(page, /keep paging/);
  await sees(page, /Skipped: .*Network.* may be the real cause/);
  assert.equal((await alertOf(ids.postgres)).incidentId, 'INC-1');
  await look(page, 'outage-unattended');

  step('once the cause is acknowledged, the room lists the symptoms by team');
  await page.getByRole('status').getByRole('button', { name: 'Acknowledge ALT-7' }).click();
  await sees(page, /5 alerts in 4 services are waiting for .Postgres/);
  await sees(page, /You named .Postgres/);
  await sees(page, /Would page \d\d:\d\d, in \d+ min/);
  await sees(page, /5 alerts in .* waited for ALT-7 \(Postgres\)/);
  assert.ok(!(await waits(ids.office)) && !(await waits(ids.network)));
  await button('Dismiss').click();
  await look(page, 'outage-room');
  await button(/Page them: .Search/).click();
  await sees(page, /Catalog.*1 no longer waiting/);
  assert.ok(!(await waits(ids.catalog)) && (await waits(ids.billing)));

  step('the screens of a symptom, the cause, the brief and the service');
  await goTo(other, `/alerts/${ids.checkout}`);
  await sees(other, /Waiting for Postgres \(Di\)\. Would page \d\d:\d\d/);
  await sees(other, /Di. is working on it/);
  await other.getByRole('link', { name: 'Open INC-1' }).waitFor();
  await look(other, 'outage-symptom');
  await goTo(page, `/alerts/${ids.postgres}`);
  await sees(page, 'This alert holds back 4 alerts in 3 services');
  await button(/Page them: .Payments/).waitFor();
  await look(page, 'outage-cause');
  await goTo(page, '/i/1/brief');
  await sees(page, /4 alerts in 3 services are waiting/);
  await look(page, 'outage-brief');

  step('the post-mortem proposes dependencies, and the owner accepts one');
  for (const name of ['postgres', 'checkout', 'second', 'billing', 'mailer', 'office', 'network'])
    await call('AlertService/ResolveAlert', { alertId: ids[name] });
  await server.cli('di', 'incident', 'resolve', '1');
  const text = await server.cli('di', 'postmortem', 'show', '1');
  assert.match(text, /waited for ALT-7[^]*watchfire service update checkout --depends-on postgres/);
  assert.match(await server.cli('di', 'postmortem', 'export', '1'), /5 alerts in .* waited for ALT-7/);
  await goTo(page, '/i/1/review');
  const proposals = page.getByRole('region', { name: 'Proposed dependencies' });
  await sees(page, 'Checkout failed and recovered with Postgres in INC-1. Add the dependency?');
  assert.equal(await proposals.getByRole('listitem').count(), 3);
  await button('Preview').click();
  await sees(page, /waited for ALT-7 \(Postgres\); 1 is still open/);
  await look(page, 'outage-postmortem');
  const accept = button('Add dependency', proposals).first();
  const dialog = page.getByRole('dialog');
  await accept.click();
  await sees(page, 'What this changes');
  await look(page, 'outage-accept');
  await server.cli('ricardo', 'service', 'update', 'checkout', '--depends-on', 'mailer');
  await button('Add dependency', dialog).click();
  await dialog.locator('.problem').waitFor();
  await button('Cancel', dialog).click();
  await accept.click();
  await sees(page, 'depends_on: [mailer, postgres]');
  await button('Add dependency', dialog).click();
  await until('two proposals', async () => (await proposals.getByRole('listitem').count()) === 2);
  const { service } = await call('ServiceService/GetService', { name: 'checkout' });
  assert.deepEqual(service.dependsOn, ['mailer', 'postgres']);

  step('a paged responder acknowledges and names the cause with one tap');
  const again = {};
  for (const name of ['office', 'billing', 'mailer']) again[name] = await trigger(name, `${name} fails again`);
  await call('AlertService/AcknowledgeAlert', { alertId: again.office }, 'di');
  await goTo(other, `/alerts/${again.billing}`);
  await sees(other, `Your choice also acknowledges ${again.billing}`);
  await look(other, 'outage-question-on-alert');
  await button(/This is the cause: .Office/, other).click();
  await sees(other, /Acknowledged by you\. Waiting for Office Wi-Fi \(Di\)\. Would page again/);
  await look(other, 'outage-named-on-alert');

  step("a service's page draws its graph, also with 100 dependents");
  await createService({ name: 'storefront', displayName: 'Storefront', dependsOn: ['checkout'] });
  await trigger('checkout', 'Checkout fails again');
  await goTo(page, '/services/checkout');
  await page.getByRole('list', { name: 'Depends on', exact: true }).getByText('1 waiting').waitFor();
  await sees(page, /through .Postgres/);
  await look(page, 'outage-graph');
  for (let i = 1; i < 100; i++) await createService({ name: `worker-${i}`, dependsOn: ['postgres'] });
  await goTo(page, '/services/postgres');
  const dependents = page.getByRole('list', { name: 'Needed by' }).getByRole('listitem');
  await sees(page, 'Needed by 100 services, 1 with alerts');
  assert.match(await dependents.first().innerText(), /Checkout/);
  await look(page, 'outage-graph-large');
  await button('Show 84 more').click();
  assert.equal(await dependents.count(), 100);
  const graph = await server.cli('di', 'service', 'dependencies', 'postgres');
  assert.match(graph, /Depends on\n {2}network: no open alerts\n[^]*storefront \(through checkout\)[^]*Proposed/);

  step('the form sets the labels that a cause compares');
  const admin = await server.open('ricardo', '/services/network/edit', { viewport: PHONE });
  await admin.getByText('Dependencies', { exact: true }).click();
  await admin.getByLabel('Hold only alerts with the same labels').fill('host');
  await look(admin, 'outage-form');
  await button('Save', admin).click();
  await until('the saved label', async () => {
    const saved = await call('ServiceService/GetService', { name: 'network' });
    return saved.service.inhibitEqual[0] === 'host';
  });
});
