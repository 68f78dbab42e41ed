// SPDX-License-Identifier: Apache-2.0
// Probes, heartbeats and health metrics are created, watched, edited and deleted in the console.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import http from 'node:http';
import { add } from './forms.mjs';
import { goTo, look, sees, step, until, withServer } from './harness.mjs';

let lag = 1;
const authorizations = new Set();
const target = http
  .createServer((request, response) => {
    authorizations.add(request.headers.authorization);
    response.end(JSON.stringify({ lag }));
  })
  .listen(0, '127.0.0.1')
  .unref();
await once(target, 'listening');
const url = `http://127.0.0.1:${target.address().port}/health`;

const field = (page, label) => page.getByRole('main').getByLabel(label, { exact: true });
const press = (page, name) => page.getByRole('button', { name, exact: true }).click();
const follow = (page, name) => page.getByRole('main').getByRole('link', { name, exact: true }).first().click();
const hasStatus = (page, text) => field(page, 'Status').getByText(text, { exact: true }).waitFor();

async function fill(page, values) {
  for (const [label, value] of Object.entries(values)) await field(page, label).fill(value);
}

async function probes(page, server) {
  step('a probe with credentials and a JSON condition');
  await goTo(page, '/services/web');
  await add(page, 'monitor', 'Probe');
  await field(page, 'Send credentials').check();
  await fill(page, {
    Name: 'Shop',
    Target: url,
    Interval: '1',
    'Down after': '',
    'JSON conditions': 'lag < five\n',
    'Secret headers': 'Authorization: Bearer s3cret',
  });
  await page.getByRole('group', { name: 'Regions' }).getByRole('checkbox').check();
  await press(page, 'Create probe');
  await sees(page, 'expected a number');
  assert.doesNotMatch(await page.evaluate(() => JSON.stringify([localStorage, sessionStorage])), /s3cret/);
  await look(page, 'probe-form');
  await fill(page, { 'JSON conditions': 'lag < 5\n' });
  await press(page, 'Create probe');
  await hasStatus(page, 'Up');
  assert.deepEqual([...authorizations], ['Bearer s3cret']);

  step('a failure names its condition, and the charts have values');
  lag = 9;
  await hasStatus(page, 'Down');
  await sees(page, 'Condition not met: lag < 5');
  const latency = page.getByRole('slider', { name: 'Latency' });
  const read = async (key) => latency.press(key).then(() => latency.getAttribute('aria-valuetext'));
  for (const range of ['Last 30 days', 'Last 24 hours']) {
    await field(page, 'Period').selectOption(range);
    assert.match(await read('Home'), /no data/);
    assert.match((await read('End')) + (await read('ArrowLeft')), /[\d.]+ ms/); // a new hour may just have begun
  }

  step('a short failure stays listed with its cause and its alert, and a chart leads to it');
  const failures = page.getByRole('region', { name: 'Failures' });
  await sees(failures, 'so far');
  lag = 1;
  await hasStatus(page, 'Up');
  await until('the end of the failure', async () => !(await failures.innerText()).includes('so far'));
  assert.match(
    await failures.locator('tbody').innerText(),
    /Down\s+\d+ (s|min).*Condition not met: lag < 5\s+\S+\s+ALT-\d/s,
  );
  assert.match(await server.cli('ricardo', 'probe', 'failures', 'shop'), /ALT-\d.*lag < 5/);
  await look(page, 'probe');
  await read('Home');
  await read('Enter');
  await page.reload();
  await sees(failures, 'No failure at that time');
  await failures.getByTitle('Show the whole period').click();
  await failures.getByRole('link', { name: 'ALT-' }).click();
  await sees(page, 'Shop is down');
  await follow(page, 'Shop');
  lag = 9;

  step('another target needs the credentials again');
  await follow(page, 'Edit');
  await fill(page, { Target: `${url}/2` });
  await press(page, 'Save probe');
  await sees(page, 'Enter the credentials again');
  await fill(page, { 'Basic auth user name': 'ada', 'Basic auth password': 'pw' });
  await press(page, 'Save probe');
  await until('the new credentials', () => authorizations.has(`Basic ${btoa('ada:pw')}`));
  await hasStatus(page, 'Down');

  step('a secret header is hidden, and another target needs its value again');
  await server.cli('ricardo', 'probe', 'update', 'shop', '--header', 'X-API-Key: quince');
  await follow(page, 'Edit');
  await fill(page, { Target: `${url}/3`, 'Basic auth user name': 'ada', 'Basic auth password': 'pw' });
  await press(page, 'Save probe');
  await sees(page, /give the header's value again/i);
  await look(page, 'probe-header');
  await fill(page, { Headers: 'X-API-Key: pear' });
  await press(page, 'Save probe');
  await hasStatus(page, 'Down');
}

async function heartbeats(page) {
  step('a cron heartbeat, pinged at the URL that its page shows');
  await goTo(page, '/heartbeats/new?service=web');
  await fill(page, { Name: 'Backup', 'Cron expression': '30 24 * * *', 'Time zone': 'Europe/Prague' });
  await press(page, 'Create heartbeat');
  await sees(page, 'the hour must be 0 to 23');
  await look(page, 'heartbeat-form');
  await fill(page, { 'Cron expression': '30 2 * * *' });
  await press(page, 'Create heartbeat');
  await press(page, 'Create integration key');
  await sees(page, 'shown only once');
  const ping = await page.locator('.copy code').textContent();
  for (const [suffix, status] of [
    ['/start', 'Running'],
    ['/0', 'Up'],
  ]) {
    await page.request.get(ping + suffix, { ignoreHTTPSErrors: true });
    await hasStatus(page, status);
  }
  await look(page, 'heartbeat');
  await follow(page, 'Edit');
  await fill(page, { 'Cron expression': '', Interval: '90' });
  await press(page, 'Save heartbeat');
  await sees(page, 'Every 90 minutes');
  await press(page, 'Pause');
  await hasStatus(page, 'Paused');
}

async function healthMetrics(page, server) {
  step('a health metric alerts when it crosses its threshold');
  await goTo(page, '/health-metrics/new?service=web');
  await page.getByRole('radio', { name: 'Pushed' }).check();
  await fill(page, { Name: 'Queue', Unit: 'jobs', 'Bad above': '100' });
  await look(page, 'health-metric-form');
  await press(page, 'Create health metric');
  await sees(page, 'Unknown');
  await server.call('ricardo', 'VitalService/PushVital', { name: 'queue', value: '250' });
  await goTo(page, '/alerts');
  await sees(page, 'Queue is 250 jobs, above 100');
}

await withServer(async (server) => {
  await server.apply({
    policies: [{ name: 'p', steps: [{ users: ['ricardo'] }] }],
    services: [{ name: 'web', policy: 'p' }],
  });
  const page = await server.login();
  await probes(page, server);
  await heartbeats(page);
  await healthMetrics(page, server);

  step('one list has all three types, and so has their service');
  for (const path of ['/services/web', '/monitors']) {
    await goTo(page, path);
    for (const name of [/Shop.*Probe/, /Backup.*Heartbeat/, /Queue.*Health metric/])
      await page.getByRole('row', { name }).waitFor();
  }

  step('a viewer has no controls, and the owner deletes');
  await server.addUser('vic', 'viewer');
  const viewer = await server.open('vic', '/');
  for (const [path, title, noun] of [
    ['probes', 'Shop', 'probe'],
    ['heartbeats', 'Backup', 'heartbeat'],
    ['health-metrics', 'Queue', 'health metric'],
  ]) {
    await goTo(viewer, `/${path}`);
    await viewer.getByRole('link', { name: title, exact: true }).waitFor();
    await look(viewer, path);
    await follow(viewer, title);
    await viewer.getByRole('heading', { name: title, exact: true }).waitFor();
    assert.equal(
      await viewer.locator('main :is(a, button)', { hasText: /Add|Create|Edit|Pause|Resume|Save|Delete/ }).count(),
      0,
    );
    await goTo(page, `/${path}/${title.toLowerCase()}/edit`);
    await press(page, 'Delete');
    await press(page, `Delete ${noun}`);
    await page.waitForURL('/monitors');
    await page.getByRole('radio', { name: noun }).check();
    await page.locator('.empty').getByRole('button', { name: 'Create monitor' }).waitFor();
  }
});
