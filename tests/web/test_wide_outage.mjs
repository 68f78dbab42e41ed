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
  const trigger = async (service, summary, key = service, region = '') => {
    const labels = region ? [{ name: 'region', value: region }] : [];
    const signal = { key, summary, severity: 'ALERT_SEVERITY_CRITICAL', labels };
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

  const openCause = async (on, service) => {
    await button('Name the cause', on).click();
    const dialog = on.getByRole('dialog');
    if (service) await dialog.getByRole('combobox').selectOption(ids[service]);
    return dialog;
  };

  step('somebody who is not involved is refused, and attaches nothing');
  await button(/^Stop paging for/, await openCause(other, 'mailer')).click();
  await sees(other, /acknowledge it or one of the other alerts first/);
  assert.ok(!(await alertOf(ids.mailer)).incidentId);
  await button('Cancel', other).click();

  step('the commander names the cause, and learns that nobody works on it');
  await sees(page, /7 services began alerting within \d minutes?\./);
  await look(page, 'outage-question');
  const naming = await openCause(page, 'postgres');
  await button('Stop paging for 6 alerts of 2 teams').waitFor();
  assert.ok(await naming.getByRole('checkbox', { name: /Network.* may be the real cause/ }).isDisabled());
  await naming.getByRole('checkbox', { name: /Office/ }).uncheck();
  await look(page, 'outage-naming');
  await button('Stop paging for 5 alerts of 2 teams').click();
  await sees(page, /keep paging/);
  assert.equal((await alertOf(ids.postgres)).incidentId, 'INC-1');
  await look(page, 'outage-unattended');

  step('once the cause is acknowledged, the panel lists the broken services by team');
  await page.getByRole('status').getByRole('button', { name: 'Acknowledge ALT-7' }).click();
  await sees(page, /5 alerts in 4 services wait for it/);
  await sees(page, /You named .Postgres/);
  await sees(page, /5 alerts in .* waited for ALT-7 \(Postgres\)/);
  assert.ok(!(await waits(ids.office)) && !(await waits(ids.network)));
  await button('Dismiss').click();
  await sees(page, /Broken: 5 services of 3 teams \(5 alerts wait\)/);
  await page.getByText('Broken:').click();
  await sees(page, /Would page .*\d\d:\d\d \(in \d+ min\)/);
  await look(page, 'outage-room');
  await button(/Page them: .Search/).click();
  await sees(page, /1 alert of .Catalog. stopped waiting/);
  assert.ok(!(await waits(ids.catalog)) && (await waits(ids.billing)));

  step('the screens of a symptom, the cause, and the brief');
  await goTo(other, `/alerts/${ids.checkout}`);
  await sees(other, /Waiting for Postgres \(Di\)\. Would page .*\d\d:\d\d/);
  await sees(other, /Di. is working on it/);
  await other.getByRole('link', { name: 'Open INC-1' }).waitFor();
  assert.equal(await button(/Name the cause|Page them/, other).count(), 0);
  await look(other, 'outage-symptom');
  await goTo(page, `/alerts/${ids.postgres}`);
  await sees(page, 'Waiting for this alert: 4 alerts in 3 services');
  await button('Hold more alerts').waitFor();
  await button(/Page them: .Payments/).waitFor();
  await sees(page, /Catalog.*1 no longer waiting/);
  await look(page, 'outage-cause');
  await goTo(page, '/i/1/brief');
  await sees(page, /4 alerts in 3 services wait for it/);
  await look(page, 'outage-brief');

  step('after the cause has recovered, only the commander can keep its symptoms waiting');
  await call('AlertService/ResolveAlert', { alertId: ids.postgres });
  await goTo(page, '/i/1');
  await sees(page, /4 alerts are still open, and will page at .* \(in (9|10) min\)/);
  await sees(other, /4 alerts are still open/);
  assert.equal(await button('Keep waiting', other).count(), 0);
  await look(page, 'outage-keep-waiting');
  await button('Keep waiting for 30 minutes').click();
  await sees(page, /will page at .* \(in (29|30) min\)/);

  step('the post-mortem proposes dependencies, and the owner accepts one');
  for (const name of ['checkout', 'second', 'billing', 'mailer', 'office', 'network'])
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

  step('a paged responder names the alert on the screen, not an older one of its service, and can undo that');
  const again = { backup: await trigger('office', 'The backup volume is 91% full', 'backup') };
  for (const name of ['billing', 'mailer', 'office']) again[name] = await trigger(name, `${name} fails again`);
  await goTo(other, `/alerts/${again.office}`);
  await button('Name the cause', other).waitFor();
  const top = async (locator) => (await locator.boundingBox()).y;
  assert.ok((await top(other.locator('dl.facts'))) < (await top(button('Name the cause', other))));
  await look(other, 'outage-question-on-alert');
  const own = await openCause(other);
  await sees(own, `This also acknowledges ${again.office}`);
  await own.getByRole('checkbox', { name: /Billing/ }).waitFor();
  await button(/^Stop paging for/, own).click();
  await sees(other, `(${again.office}) as the cause`);
  assert.equal((await alertOf(again.billing)).symptom.causeId, again.office);
  await look(other, 'outage-named-on-alert');
  await button('Undo: page them again', other).click();
  await sees(other, `no longer wait for ${again.office}`);
  assert.ok(!(await waits(again.billing)));

  step('a dependent in another region is held with one tap');
  await createService({ name: 'ledger', displayName: 'Ledger', policy: 'bo' });
  await createService({ name: 'payouts', displayName: 'Payouts', policy: 'bo', dependsOn: ['ledger'] });
  const ledger = await trigger('ledger', 'The ledger is down', 'eu', 'eu-west-1');
  const payouts = await trigger('payouts', 'Payouts fail', 'us', 'us-east-1');
  await goTo(other, `/alerts/${ledger}`);
  await sees(other, /Payouts. in .us-east-1. still pages/);
  await look(other, 'outage-kept-apart');
  await button('Hold it too', other).click();
  await until('the hold', () => waits(payouts));

  step('the owner of a maintenance says whether that work is the cause');
  const planned = async (name) => {
    await createService({ name, displayName: `Queue ${name}`, policy: 'di', manager: 'bo' });
    await createService({ name: `${name}-jobs`, displayName: 'Jobs', policy: 'bo', dependsOn: [name] });
    const window = ['--service', name, '--from', 'now', '--until', '1h', '--title', 'Upgrade'];
    await server.cli('bo', 'maintenance', 'create', name, ...window);
    await trigger(name, 'The queue is down');
    return trigger(`${name}-jobs`, 'Jobs are late');
  };
  const jobs = await planned('one');
  await goTo(other, '/');
  await button('It is my work', other).waitFor();
  await look(other, 'outage-maintenance-card');
  assert.ok(await waits(jobs));
  await button('Not my work: page them', other).click();
  await until('the page', async () => !(await waits(jobs)));
  const moreJobs = await planned('two');
  const request = await until('the request', async () =>
    (await call('AlertService/ListAlerts', { open: true, category: 'ALERT_CATEGORY_REQUESTS' })).alerts.find(
      ({ kind, wordedFrom }) => kind === 'ALERT_KIND_MAINTENANCE_CAUSE' && wordedFrom.otherId === 'two',
    ),
  );
  await goTo(other, `/alerts/${request.id}`);
  await sees(other, 'Notification log');
  await button('Not my work: page them', other).waitFor();
  await look(other, 'outage-maintenance-request');
  await button('It is my work', other).click();
  await sees(other, 'Acknowledged by you');
  await goTo(other, `/alerts/${moreJobs}`);
  await sees(other, /Waiting for the maintenance of Queue two \(Bo\)\. Would page/);
  await look(other, 'outage-maintenance-symptom');

  step("a service's page draws its graph, also with 100 dependents");
  await createService({ name: 'storefront', displayName: 'Storefront', dependsOn: ['checkout'] });
  await trigger('checkout', 'Checkout fails again');
  await call('AlertService/HoldAlerts', { behind: again.office, alertIds: [again.mailer] }, 'bo');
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
