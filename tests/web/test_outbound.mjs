// SPDX-License-Identifier: Apache-2.0
// An incident's forms name their recipients. Stakeholders, webhooks and the status page are set up in the browser.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import http from 'node:http';
import { text as readText } from 'node:stream/consumers';
import { acceptWarnings } from './forms.mjs';
import { look, receiver, sees, step, until, withServer } from './harness.mjs';

const read = (path) => fs.readFileSync(new URL(`../../${path}`, import.meta.url));

// A workflow in Microsoft Teams.
const posts = [];
const teams = http
  .createServer(async (request, response) => {
    posts.push(await readText(request));
    response.writeHead(202).end();
  })
  .listen(0, '127.0.0.1')
  .unref();

await withServer(async (server) => {
  const call = (method, request) => server.call('ricardo', method, request);
  const hook = await receiver(),
    page = await server.login();
  const click = (name, role = 'button') => page.getByRole(role, { name }).filter({ visible: true }).last().click();
  const field = (label) => page.getByLabel(label, { exact: true });
  const enter = (label, text) =>
    field(label)
      .fill(text)
      .then(() => field(label).press('Enter'));
  await call('ProviderService/CreateProvider', { provider: { name: 'chat', channel: 'CHANNEL_TEAMS' } });
  await call('ProviderService/SetProviderSecret', {
    name: 'chat',
    secret: `http://127.0.0.1:${teams.address().port}/`,
  });
  await call('ServiceService/CreateService', { service: { name: 'shop' } });
  await call('IncidentService/DeclareIncident', { title: 'Checkout is failing', severity: 'SEVERITY_SEV1' });
  for (const summary of ['Errors', 'Latency'])
    await call('AlertService/TriggerAlert', { service: 'shop', incidentId: 'INC-1', signal: { summary, severity: 3 } });

  step('a sitrep without recipients offers the fix, keeps its draft, and then arrives');
  await page.goto('/i/1');
  await click(/^Sitrep/);
  await page.getByRole('textbox', { name: 'Impact' }).fill('All of Europe');
  await page.getByRole('textbox', { name: 'What is being done' }).fill('Rolling back');
  await sees(page, 'Nobody is notified.');
  await look(page, 'sitrep-nobody');
  await click('Add stakeholder', 'link');
  await field('Name').fill('Company');
  await enter('Email addresses', 'staff@example.com, board@example.com;');
  await click(/^Remove board@example.com$/);
  await enter('Chat provider', 'chat');
  await look(page, 'stakeholder-new');
  await click('Create stakeholder');
  await click(/^Sitrep/);
  await sees(page, 'Notifies chat');
  await sees(page, 'May not reach staff@example.com: there is no email provider');
  await click('Post sitrep');
  await until('the sitrep', () => posts.some((post) => post.includes('Impact: All of Europe')));

  step('the incident and its brief show who has not been reached');
  for (const [path, picture] of [
    ['/i/1/brief', 'unreached-brief'],
    ['/i/1', 'unreached'],
  ]) {
    await page.goto(path);
    const list = page.getByRole('region', { name: 'Not reached' });
    await list.getByText('staff@example.com (Company)').waitFor();
    assert.match(await list.innerText(), /there is no email provider\s+Retrying/);
    await look(page, picture);
  }

  step('a status post leads to creating the status page, and asks for the component');
  await click(/^Status update/);
  await click('Create status page', 'link');
  await field('Title').fill('Acme status');
  await field('URL').fill('https://status.example.com/');
  await field('Logo').setInputFiles({
    name: 'logo.svg',
    mimeType: 'image/svg+xml',
    buffer: read('src/web/style/icon.svg'),
  });
  await page.getByAltText('Current logo').waitFor();
  for (const component of ['Checkout', 'Search']) await enter('Components', component);
  await click('Create status page');
  await page.waitForURL('**/i/1');
  await page.goto('/status-page');
  await page.goto(await page.getByRole('link', { name: 'Local preview' }).getAttribute('href'));
  await sees(page, 'Operational');
  await page.goto('/i/1');
  await click(/^Status update/);
  await sees(page, 'Appears on status.example.com');
  await click('Post to customers');
  await sees(page, 'Select the affected components.');
  await look(page, 'post-component');
  await page.getByRole('checkbox', { name: 'Checkout' }).check();
  await click('Post to customers');
  const status = await until(
    'the post',
    async () => (await call('IncidentService/GetBrief', { incidentId: 'INC-1' })).status,
  );
  assert.deepEqual(status.componentGroups, ['Checkout']);
  await page.goto('/status-page');
  await page.getByLabel('Show uptime').uncheck();
  await click('Save status page');
  await until('the setting', async () => (await call('SiteService/GetSite', { name: 'status' })).site.hideUptime);
  await click('Add subscriber');
  await field('Email address or webhook URL').fill(`${hook.url}customer`);
  await page.keyboard.press('Enter');
  await sees(page, 'All components');
  await look(page, 'status-settings');

  step('the recipes equal the documented ones, and a webhook is created and tested');
  await page.goto('/webhooks/new');
  await field('Name').fill('Tickets');
  for (const recipe of ['jira', 'github']) {
    await click(recipe);
    assert.deepEqual(
      JSON.parse(await field('Body template').inputValue()),
      JSON.parse(read(`docs/examples/webhook-${recipe}.json`)),
    );
  }
  await field('URL').fill(hook.url);
  await field('Secret headers').fill('Authorization: Bearer token');
  await field('Signing key').fill('key');
  await click('Create webhook');
  await click('Tickets', 'link');
  await click('Send test');
  await sees(page, 'Last test delivered');
  await hook.take(({ title }) => title === 'ALT-0 Test from Watchfire');
  await sees(page, 'Authorization header');
  await look(page, 'webhook');
  await acceptWarnings(page);
  await click('Remove Signing key');
  await click('Remove secret');
  await sees(page, 'requests are not signed');
  await field('Name').fill('Issues');
  await click('Save webhook');
  await page.waitForURL('/webhooks');
  await sees(page, 'HTTP 200');
  await look(page, 'webhooks');

  step('resolving the incident resolves its alerts');
  await page.goto('/i/1');
  await click(/^Resolve$/);
  await sees(page, 'Also resolve its 2 open alerts');
  await sees(page, 'Notifies');
  await look(page, 'resolve');
  await click(/^Resolve$/);
  await until(
    'no open alert',
    async () => !(await call('AlertService/ListAlerts', { open: true, service: 'shop' })).alerts,
  );

  step('a viewer can change nothing, and a runbook needs no login');
  await server.addUser('vic', 'viewer');
  const viewer = await server.open('vic', '/');
  for (const [path, text] of [
    ['/status-page', 'Only admins'],
    ['/webhooks/tickets', 'Deliveries'],
    ['/stakeholders/company', 'Deliveries'],
  ]) {
    await viewer.goto(path);
    await sees(viewer, text);
    assert.equal(await viewer.locator('main :is(button, input, textarea, select):enabled').count(), 0, path);
  }
});
