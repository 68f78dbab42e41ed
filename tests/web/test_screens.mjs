// SPDX-License-Identifier: Apache-2.0
// Alerts, On call, Services, Reports, Me and Cluster: each screen empty, at its main action, overfull, and without a quorum.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import fs from 'node:fs';
import http from 'node:http';
import { DESK, goTo, look, PHONE, sees, step, until, withCluster } from './harness.mjs';
import { DAY, HOUR, LONG, overfull, usual } from './setups.mjs';

// Stands in for an ntfy server, and is what the probe checks.
const pushes = [];
const server = http.createServer(async (request, answer) => {
  const body = Buffer.concat(await request.toArray()).toString();
  if (body) pushes.push(body);
  answer.end('{"id": "1", "healthy": true}');
}).listen(0, '127.0.0.1');
await once(server, 'listening');
const url = `http://127.0.0.1:${server.address().port}`;

// A calendar's link needs it.
const withPublicUrl = (config, { port }) => config.replace(/^pager:\n/m, `$&  public_url: "https://127.0.0.1:${port}"\n`);

await withCluster(async (cluster) => {
  const cli = (...words) => cluster.cli('ricardo', ...words);
  const trigger = async (service, summary, severity = 'CRITICAL', more = {}) =>
    (await cluster.call('ricardo', 'AlertService/TriggerAlert', { service, signal: { summary, severity: `ALERT_SEVERITY_${severity}`, ...more } })).alert.id.slice(4);
  const onCall = async (name, at) => (await cluster.call('ricardo', 'ScheduleService/GetOnCall', { schedule: name, at: new Date(at) })).onCall[0].users;

  const page = await cluster.open('blake', '/', { timezoneId: 'Asia/Kolkata', permissions: ['clipboard-read', 'clipboard-write'] });
  const button = (name) => page.getByRole('button', { name }).last();
  async function visit(path, text, name) {
    await goTo(page, path);
    await sees(page, text);
    if (!name) return;
    await look(page, name);
    await page.setViewportSize({ ...PHONE, width: 320 });
    assert.equal(await page.evaluate(() => document.querySelector('main').scrollWidth), 320, `${name} is too wide for a small phone`);
    await page.setViewportSize(DESK);
  }

  step('empty screens say what to do');
  await visit('/alerts', 'No alert is open', 'alerts-empty');
  await visit('/oncall', 'watchfire schedule create', 'oncall-empty');
  await visit('/services', 'watchfire service create', 'services-empty');
  await visit('/reports', 'No page so far this week', 'reports-empty');
  await visit('/me', 'An admin first adds a provider', 'me-empty');
  await visit('/cluster', 'nobody can be paged', 'cluster-empty');
  await visit('/alerts/9', 'there is no alert', 'alert-unknown');
  await cluster.apply(usual(url));

  step('me: a contact is added, verified and tested');
  await visit('/me', 'No page can reach you');
  await button('Add a contact').click();
  await page.getByLabel('Topic').fill('blakes-phone');
  await page.keyboard.press('Enter');
  await page.getByLabel('Six digits').fill(await until('the code', () => /\b\d{6}\b/.exec(JSON.parse(pushes[0]).message)[0]));
  await page.keyboard.press('Enter');
  await button('Send me a test page').click();
  await until('the test page', () => pushes.length > 1);
  await button('Rules').click();
  await page.getByLabel('By its own rules').check();
  await page.getByLabel('urgent alert').fill('0, 5, 1h30m');
  await button('Save the rules').click();
  await sees(page, 'Urgent: at once, after 5 min, after 1 h 30');
  await button('Rules of').click();
  await page.getByLabel('By its own rules').uncheck();
  await button('Save the rules').click();
  await sees(page, /^\s*Urgent: at once\s*$/);
  await button('Make a link').click();
  await sees(page, /^https:.*\.ics$/);
  await look(page, 'me-secret');
  await page.keyboard.press('Escape');
  await sees(page, 'Your shifts');
  await button('Log in on another device').click();
  await sees(page, 'within ten minutes');
  await page.keyboard.press('Escape');
  await sees(page, 'A link that was not used yet');
  await look(page, 'me');
  await button(/^End tok/).click();
  await page.getByText('A link that was not used yet').waitFor({ state: 'detached' });

  step('on call: a gap is taken, a pager taken and given away');
  await visit('/oncall', 'Nobody will be on call in Runtime', 'oncall');
  await visit('/oncall/runtime', 'Load, last four weeks', 'schedule');
  await button('Take it').click();
  await until('the gap to close', async () => (await onCall('runtime', Date.now() + 8 * DAY))?.[0] === 'blake');
  await visit('/oncall', /Your next shift begins .*\d\d:\d\d\sGMT\+5:30/);
  await page.keyboard.press('t');
  await page.getByLabel('Which').selectOption('support');
  await button('Take it').click();
  await sees(page, 'You have the Support pager');
  await page.locator('dialog').waitFor({ state: 'detached' }); // keys are off in it
  await page.keyboard.press('o');
  await look(page, 'oncall-give');
  await button('Offer it').click();
  await sees(page, 'Offered to everybody');
  const admin = await cluster.open('ricardo', '/oncall');
  await sees(admin, 'Blake offers the Support pager');
  await admin.getByRole('button', { name: 'Take it' }).click();
  await sees(page, 'Your next shift begins');

  step('a schedule: the preview of an override changes nothing, and adding it does');
  await visit('/oncall/runtime', 'Overrides and offers');
  await page.keyboard.press('o');
  await page.getByLabel('Who comes').selectOption('ana');
  await sees(page, /Ana would be on call from/);
  assert.match(await page.locator('.preview').innerText(), /Ana/);
  await look(page, 'schedule-preview');
  assert.deepEqual(await onCall('runtime', Date.now() + HOUR), ['ricardo']);
  await button('Add the override').click();
  await sees(page, /Ana. instead of/);
  assert.deepEqual(await onCall('runtime', Date.now() + HOUR), ['ana']);

  step('alerts: one comes live, is acknowledged by key, and resolved as noise on a phone');
  await visit('/alerts', 'Nothing urgent waits for you');
  await cli('ack', await trigger('postgres', 'Replication lag is 40 minutes', 'ERROR'));
  await trigger('router', 'The certificate ends in 12 days', 'WARNING');
  await trigger('dashboard', 'Logins fail from syd', 'ERROR');
  const alert = await trigger('router', 'Runtime API does not answer', 'CRITICAL',
    { source: 'router-7.fra', details: 'Asked from fra, iad and syd.\nAll three were refused.', labels: [{ name: 'region', value: 'fra' }] });
  await sees(page, '1 alert waits for you');
  await look(page, 'alerts');
  await visit(`/alerts/${alert}`, /Waits for you. Next step in \d:\d\d/, 'alert');
  await page.keyboard.press('a');
  await sees(page, /You have it since .*\d\d:\d\d UTC/);
  const written = await page.locator('.ledger time').first().innerText();
  const { lines } = await cluster.call('blake', 'AlertService/ProveAlert', { alertId: `ALT-${alert}` });
  assert.equal(written, lines[0].at.slice(11, 19));
  await page.setViewportSize(PHONE);
  await button('Resolve').click();
  await page.getByLabel('it was noise').check();
  await look(page, 'alert-resolve');
  await page.keyboard.press('Enter');
  await sees(page, 'No action was needed');
  await page.setViewportSize(DESK);

  step('services: what is missing gets its evidence, and the service advances');
  await visit('/services', '10 of 11 to advance', 'services');
  await page.getByRole('link', { name: 'Logplex' }).click();
  await sees(page, '1 point is missing for Production');
  await sees(page, 'iad passes');
  await look(page, 'service');
  await button('Give evidence').click();
  await page.keyboard.type('javascript:alert(1)\n');
  await button('Advance to Production').click();
  await sees(page, 'Production since');
  assert.equal(await page.locator('a[href^="javascript"]').count(), 0);
  await button('Begin one').click();
  await button('Begin maintenance').click();
  await button('End it').click();
  await button('Begin one').waitFor();
  await button('Make a key').click();
  await button('Make the key').click();
  await sees(page, 'shown only this once');
  await page.keyboard.press('Escape');

  step('reports: the week before and back, and the export has the columns of the command line');
  await cli('incident', 'declare', 'Git pushes time out', '--severity', 'sev3');
  await visit('/reports', 'Git pushes time out', 'reports');
  await page.getByRole('link', { name: 'Week before' }).click();
  await sees(page, 'in the week of');
  await page.getByRole('link', { name: 'Next week' }).click();
  await sees(page, 'so far this week');
  const [file] = await Promise.all([page.waitForEvent('download'), button('Export').click()]);
  const header = (csv) => csv.split('\n')[0], csv = fs.readFileSync(await file.path(), 'utf8');
  assert.ok(header(await cli('report', 'pager', '--weeks', '1', '--csv')).startsWith(header(csv)));
  assert.match(csv, /^total,/m);

  step('cluster: the YAML is that of watchfire export');
  await visit('/cluster', 'to_service: postgres');
  await button('Copy as YAML').click();
  await sees(page, 'Copied');
  const exported = `${await cli('export')}\n`, copied = await page.evaluate(() => navigator.clipboard.readText());
  for (const section of copied.split(/\n(?=routes:)/)) assert.ok(exported.includes(section), `${section}\nis not in\n${exported}`);
  await admin.getByRole('link', { name: 'Cluster' }).click();
  await sees(admin, 'moved the service logplex to production');
  await look(admin, 'cluster');
  await admin.getByRole('link', { name: 'Ricardo' }).click();
  await admin.getByRole('button', { name: 'Log out', exact: true }).click();
  await until('the login page', () => admin.url().includes('/login')); // the ended stream may lead there first
  // The page stays open: it may still be navigating, and close() has no time limit.

  step('a viewer sees the screens, and none of their changes');
  await cli('user', 'set', 'chris', 'viewer');
  const viewer = await cluster.open('chris', '/me');
  for (const [path, text] of [['/me', 'Sessions'], ['/oncall/runtime', 'Quality'], ['/services/cron', 'Routing keys'], ['/alerts/1', 'Ledger']]) {
    await viewer.goto(path);
    await sees(viewer, text);
    assert.equal(await viewer.locator('.go, .problem').count(), 0, path);
  }
  await viewer.close();

  step('overfull screens keep their shape');
  await cluster.apply(overfull);
  const long = await trigger('router', LONG, 'CRITICAL', { details: 'x'.repeat(2000), url: `https://example.org/${'y'.repeat(300)}` });
  for (let i = 0; i < 25; i++) await trigger(`service-${i}`, i % 3 ? LONG : 'قاعدة البيانات لا تستجيب (primary)', 'ERROR');
  await visit('/services', '208 services', 'services-full');
  await visit('/services/service-7', 'Open alerts', 'service-full');
  await visit('/oncall', 'Show all 59', 'oncall-full');
  await visit('/oncall/busy', 'Hard to reach', 'schedule-full');
  await visit('/alerts', 'Show more of these', 'alerts-full');
  await visit(`/alerts/${long}`, 'Ledger', 'alert-full');
  await visit('/reports', 'Show all', 'reports-full');

  step('without a quorum each screen shows what its node has, and an alert can be acknowledged');
  const { service } = (await cluster.call('blake', 'AlertService/GetAlert', { alertId: `ALT-${long}` })).alert;
  await Promise.all(cluster.nodes.slice(1).map((node) => cluster.kill(node)));
  await sees(page, 'No quorum, as of');
  await visit('/cluster', '1 of 3 regions is up', 'cluster-no-quorum');
  await visit('/oncall/runtime', 'Load, last four weeks', 'schedule-no-quorum');
  await visit('/oncall', 'Show all 59');
  await visit('/services', '208 services');
  await visit('/services/logplex', 'Checklist of Production');
  await visit('/reports', 'Git pushes time out');
  await visit('/me', 'blakes-phone');
  await visit('/alerts', '1 alert waits for you');
  await visit(`/alerts/${long}`, 'Waits for you');
  await page.keyboard.press('a');
  await sees(page, 'You have it since');
  await look(page, 'alert-no-quorum');

  step('a screen that is open tells of a new alert, though no event comes');
  await visit('/me', 'blakes-phone');
  await cluster.call('ricardo', 'AlertService/TriggerAlert', { service, signal: { summary: 'Came to the last node' } });
  await sees(page, 'Came to the last node');
}, withPublicUrl);
