// SPDX-License-Identifier: Apache-2.0
// Creates, edits and deletes providers, services, integrations, routes, silences, maintenance and checklists, and runs a drill.
import assert from 'node:assert/strict';
import http from 'node:http';
import { acceptWarnings, add, formSteps } from './forms.mjs';
import { goTo, look, sees, step, until, withServer } from './harness.mjs';

async function provider({ page, press, submit, errorAt }) {
  const ntfy = http
    .createServer((request, response) => {
      response.statusCode = { 'Bearer tk_secret': 200, 'Bearer tk_wrong': 401 }[request.headers.authorization] ?? 403;
      response.end('{"id":"1","event":"message"}');
    })
    .listen(0, '127.0.0.1')
    .unref();
  await goTo(page, '/providers/new?type=ntfy');
  await page.getByLabel(/URL/).fill('ftp://127.0.0.1');
  await page.locator('[type=password]').fill('tk_secret');
  await press('Create provider');
  await errorAt(/URL$/, /http/);
  const stored = await page.evaluate(() => JSON.stringify(localStorage));
  assert.ok(stored.includes('ftp://') && !stored.includes('tk_secret'), stored);
  await page.getByLabel(/URL/).fill(`http://127.0.0.1:${ntfy.address().port}`);
  await submit('Create provider', /\/providers\/ntfy/);
  await page.getByLabel('Send to').fill('my-phone');
  await press('Send test');
  await sees(page, 'accepted the test message');
  await page.locator('[type=password]').fill('tk_wrong');
  await press('Save provider');
  await press('Send test');
  await sees(page, /The test failed.*401/);
  assert.equal(await page.getByRole('radio', { name: 'ntfy' }).isDisabled(), true);
  await look(page, 'provider');
  await acceptWarnings(page);
  await press('Remove stored secret');
  await press('Remove secret');
  await press('Send test');
  await sees(page, /The test failed.*403/);
}

async function serviceAndIntegration({ server, page, call, field, press, confirm, pick, submit, errorAt }) {
  await goTo(page, '/services/new?stage=development');
  await field('Name').fill('Checkout');
  await pick('Escalation policy', 'default');
  await submit('Create service', '/services/checkout');
  assert.equal((await call('ServiceService/GetService', { name: 'checkout' })).service.urgentFrom, undefined);
  await add(page, 'integration', 'Monitoring tool');
  await field('Monitoring tool').selectOption('Datadog');
  const first = await call('ServiceService/ListIntegrationTypes', { pageSize: 5 });
  const rest = await call('ServiceService/ListIntegrationTypes', { pageToken: first.nextPageToken });
  assert.deepEqual(
    await field('Monitoring tool').locator('option').allTextContents(),
    [...first.types, ...rest.types].map(({ label }) => label),
  );
  await field('Name').fill('x'.repeat(200));
  await press('Create integration');
  await errorAt('Name', '120');
  await field('Name').fill('Datadog');
  await press('Create integration');
  await sees(page, 'Waiting for first event');
  const [url, key] = await page.locator('.copy code').allInnerTexts();
  assert.equal(url, `${server.url}/hooks/datadog/${key}`);
  await fetch(url, {
    method: 'POST',
    body: JSON.stringify({ cycle: '1', title: 'Checkout 5xx rate above 30%', host: 'web "1"' }),
  });
  await sees(page, 'Receiving events');
  await fetch(url, { method: 'POST' });
  await sees(page, 'HTTP 400');
  await press('Send test alert');
  await sees(page, /It pages ricardo, Dana/i);
  await confirm('Send test alert');
  await sees(page, /Opened ALT-/);
  await look(page, 'integration');
  await page.getByRole('link', { name: 'Done' }).click();
  await sees(page, 'Request rejected');
  await look(page, 'service');
  await page.getByRole('link', { name: 'Datadog', exact: true }).click();
  await sees(page, 'Replace YOUR_INTEGRATION_KEY');
}

async function servicePage({ page, call, press, confirm }) {
  await goTo(page, '/services/checkout');
  await press('Schedule maintenance');
  await confirm('Schedule maintenance');
  await press('End now');
  await confirm('End now');
  await page.getByText('In maintenance').waitFor({ state: 'detached' });
  await call('MaintenanceService/DeleteMaintenance', { name: 'maintenance-of-checkout' });
  for (const [name, text] of [
    [/^Activity/, '5xx rate'],
    ['Alert rules', 'Deploy'],
    ['Alert rules', 'Used by'],
    ['Alert rules', 'To db'],
  ]) {
    await page.getByRole('navigation', { name: 'Service', exact: true }).getByRole('link', { name }).click();
    await sees(page, text);
  }
  await goTo(page, '/services/lifecycle/board');
  await sees(page, '0 of 1 to advance');
  await look(page, 'board');
  await page.getByRole('link', { name: 'Checkout', exact: true }).click();
  await sees(page, '1 item is missing for Production');
  await look(page, 'readiness');
  await page.getByRole('button', { name: 'Add evidence' }).click();
  await page.keyboard.type('javascript:alert(1)\n');
  await press('Advance to Production');
  await sees(page, 'Production since');
  assert.equal(await page.locator('a[href^="javascript"]').count(), 0);
}

async function routeAndSilence({ page, field, press, pick, submit, errorAt }) {
  await goTo(page, '/routes/new?service=checkout&displayName=To+db');
  await pick('Send to service', 'db');
  await press('Add condition', page.getByRole('group', { name: 'Alert conditions', exact: true }));
  await field('Label 1').fill('host');
  await field('Operator 1').selectOption('=~');
  await field('Value 1').fill('db(');
  await press('Add time window');
  await press('Create route');
  await errorAt('Alert conditions', /./);
  await look(page, 'route');
  await field('Value 1').fill('db\\d+');
  await submit('Create route', '/routes');
  await sees(page, 'During its hours');

  await goTo(page, '/silences/new?service=checkout&matchers=host%3Dother');
  await sees(page, 'Matches 0 of 2');
  await field('Value 1').fill('web "1"');
  await sees(page, 'Matches 1 of 2');
  await field('Name').fill('Deploy');
  await field('Ends').fill('2999-01-01T00:00');
  await press('Create silence');
  await errorAt('Ends', /./);
  await press('In 1 h');
  await look(page, 'silence');
  await submit('Create silence', '/silences');
}

async function maintenanceAndChecklist({ page, field, press, confirm, pick, submit, errorAt }) {
  const inDays = (days) => new Date(Date.now() + days * 86_400_000).toISOString().slice(0, 16);
  await goTo(page, '/maintenance/new');
  await field('Title').fill('Upgrade');
  await field('Message').fill('Checkout may be slow.');
  await pick('Affected components', 'Shop');
  await field('Starts').fill(inDays(2));
  await field('Ends').fill(inDays(1));
  await confirm('Schedule maintenance');
  await errorAt('Ends', /./);
  await look(page, 'maintenance');
  await field('Ends').fill(inDays(3));
  await confirm('Schedule maintenance');
  await sees(page, 'Scheduled');

  await goTo(page, '/checklists/new?name=production');
  for (const i of [0, 1]) {
    await press('Add item');
    await field('Requirement').nth(i).fill('Backups are tested');
  }
  await press('Create checklist');
  await errorAt('Items', /backups-are-tested/i);
  await look(page, 'checklist');
  await press('Remove item 1');
  await submit('Create checklist', '/checklists');
}

async function drill({ page, field, press, confirm, errorAt }) {
  await goTo(page, '/drills/new');
  await field('Speed').fill('9999');
  await press('Start drill');
  await errorAt('Speed', '3600');
  await look(page, 'drill-form');
  await field('Speed').fill('1');
  await press('Start drill');
  await sees(page, '1 of 4');
  await look(page, 'drill');
  await press('Stop drill');
  await confirm('Stop drill');
  await goTo(page, '/drills');
  await sees(page, 'Ended');
}

// List, noun, and the label of the name, in an order in which they can be deleted.
const kinds = [
  ['routes', 'route'],
  ['silences', 'silence'],
  ['maintenance', 'maintenance', 'Title'],
  ['checklists', 'checklist'],
  ['providers', 'provider'],
  ['integrations', 'integration'],
  ['services', 'service'],
];
const paths = {};

async function concurrentEdits({ page, call, field, press }) {
  for (const [list, noun, label = 'Name'] of kinds) {
    await goTo(page, `/${list}`);
    const row = noun === 'checklist' ? '.board' : 'tbody .name'; // the lifecycle view lists the checklists
    const link = page.locator(`${row} a[href^="/${list}/"]:not([href*="/new?"])`).first();
    paths[noun] = await link.getAttribute('href');
    if (['services', 'integrations'].includes(list)) await look(page, list);
    await goTo(page, `${paths[noun]}/edit`);
    await field(label).fill(`My ${noun}`);
    const name = paths[noun].split('/')[2],
      type = noun[0].toUpperCase() + noun.slice(1);
    if (noun === 'integration') await call('ServiceService/UpdateRoutingKey', { key: { id: name, name: 'Theirs' } });
    else await call(`${type}Service/Update${type}`, { [noun]: { name, displayName: 'Theirs' } });
    await press(`Save ${noun}`);
    await sees(page, `${label} is now Theirs`);
    await press(`Save ${noun}`);
    await until('the editor to close', () => !page.url().endsWith('/edit'));
    await sees(page, `My ${noun}`);
  }
}

async function viewerChangesNothing({ server }) {
  const page = await server.open('vic', '/teams');
  for (const [list, noun] of kinds) {
    for (const path of [`/${list}`, paths[noun], `${paths[noun]}/edit`]) {
      await goTo(page, path);
      await sees(page, `My ${noun}`);
      const controls = await page.locator('main :is(button, .button):visible, main form input:enabled').allInnerTexts();
      assert.deepEqual(
        controls.filter((text) => !/^(Copy|View)/.test(text)),
        [],
        path,
      );
    }
  }
  await page.close();
}

async function deletion({ page, call, press, remove }) {
  await goTo(page, '/services/checkout/edit');
  await press('Delete');
  await sees(page, 'My service is in use');
  await sees(page.getByRole('dialog'), 'My route');
  assert.deepEqual((await page.getByRole('dialog').getByRole('link').allInnerTexts()).sort(), [
    '2 open alerts',
    'My route',
    'My silence',
  ]);
  for (const { id } of (await call('AlertService/ListAlerts', { service: 'checkout' })).alerts)
    await call('AlertService/ResolveAlert', { alertId: id });
  for (const [list, noun] of kinds) {
    if (noun === 'service') await call('ServiceService/DeleteService', { name: 'db' });
    await remove(
      paths[noun],
      noun,
      noun === 'checklist' ? 'Replace checklist' : new RegExp(`No (notification )?${list} yet`),
    );
  }
}

await withServer(async (server) => {
  const call = (method, request) => server.call('ricardo', method, request);
  await server.addUser('dana', 'responder', 'Dana Novak');
  await server.addUser('vic', 'viewer');
  for (const { name } of (await call('ProviderService/ListProviders')).providers ?? [])
    await call('ProviderService/DeleteProvider', { name });
  await server.apply({
    policies: [{ name: 'default', steps: [{ users: ['ricardo'] }, { users: ['dana'] }] }],
    services: [{ name: 'db' }],
    sites: [{ name: 'status', display_name: 'Example', url: 'https://status.localhost', groups: ['Shop'] }],
  });
  const page = await server.login();
  for (const part of [
    provider,
    serviceAndIntegration,
    routeAndSilence,
    maintenanceAndChecklist,
    servicePage,
    drill,
    concurrentEdits,
    viewerChangesNothing,
    deletion,
  ]) {
    step(part.name);
    await part({ server, page, call, ...formSteps(page) }).catch(async (error) => {
      console.error(page.url(), (await page.locator('main').innerText()).replaceAll('\n', ' '));
      throw error;
    });
  }
});
