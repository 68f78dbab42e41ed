// SPDX-License-Identifier: Apache-2.0
// With more than 1,000 of each kind, lists are complete, and screens make few calls and draw few rows.
// Names sort as text, so those that end in 999 come last.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { company, recordCalls, SCREENS } from './company.mjs';
import { acceptWarnings, formSteps } from './forms.mjs';
import { look, receiver, sees, step, until, visitor, withServer } from './harness.mjs';

const MANY = 1050,
  SERVICES = 5100; // one call searches 5,000 rows
const CALLS_MAX = 40,
  ELEMENTS_MAX = 6000;
const POLLED = ['GetClusterStatus', 'WhoAmI']; // every 15 seconds, whichever screen is open
const distinct = (text, pattern) => new Set(text.match(pattern)).size;

async function checkCli(server) {
  const cli = (...words) => server.cli('ricardo', ...words);
  assert.equal(distinct(await cli('service', 'list', '-q', '-n', '25000'), /svc\d+/g), SERVICES);
  assert.equal(distinct(await cli('service', 'list', '-q', '-n', '1500'), /svc\d+/g), 1500);
  assert.equal(await cli('service', 'list', '-q', '--search', 'SVC999 policy999'), 'svc999');
  assert.equal(await cli('user', 'list', '-q', '--search', '"person 99"'), 'user99');
  assert.equal(distinct(await cli('key', 'list', '--search', 'monitor99'), /monitor\d+/g), 11);
  assert.equal(distinct(await cli('oncall', 'now', '-n', '5000'), /rota\d+/g), MANY);
  const { probes, heartbeats } = JSON.parse(await cli('probe', 'list', '--json', '-n', '5000'));
  assert.deepEqual([probes.length, heartbeats.length], [MANY, MANY]);
  assert.equal(JSON.parse(await cli('probe', 'list', '--json', '-n', '10')).probes.length, 10); // heartbeats sort first
  assert.equal(distinct(await cli('report', 'pager', '--csv'), /svc\d+/g), SERVICES);
  const risks = await cli('oncall', 'check').catch((error) => error.stdout);
  assert.equal(distinct(risks, /rota\d+/g), MANY);
  const { onCall } = await server.call('ricardo', 'ScheduleService/GetOnCall', { user: 'user999' });
  assert.deepEqual(
    onCall.map(({ schedule }) => schedule),
    ['rota999'],
  );
}

async function checkSearches(page, visit) {
  for (const [path, name] of Object.entries({
    '/services': 'svc999',
    '/services/lifecycle/board': 'svc999',
    '/policies': 'policy999',
    '/teams': 'team999',
    '/schedules': 'rota999',
    '/probes': 'probe999',
    '/heartbeats': 'job999',
    '/integrations': 'monitor0',
    '/people': 'Person 999',
  })) {
    await visit(path);
    await page.getByRole('searchbox').fill(name);
    await page.locator('[data-row]', { hasText: name }).waitFor();
  }
  await visit('/services?q=absent');
  await sees(page, 'No matching services');
  await page.keyboard.press('Control+k');
  await page.getByRole('combobox', { name: 'Search' }).fill('svc999');
  await page.getByRole('option', { name: 'svc999' }).click();
  await page.waitForURL('/services/svc999');
}

async function checkEditors(server, page, visit) {
  const { field, pick, press, submit } = formSteps(page);
  await visit('/teams/everyone/edit');
  await look(page, 'large-team');
  await field('Filter the selection').fill('user123');
  await press('Remove Person 123');
  await pick('Members', 'Person 1049');
  await submit('Save team', '/teams/everyone');
  const {
    team: { members },
  } = await server.call('ricardo', 'TeamService/GetTeam', { name: 'everyone' });
  assert.deepEqual([members.length, members.includes('user123'), members.includes('user1049')], [1000, false, true]);

  await visit('/people');
  await pick('Filter by team', 'team999');
  await sees(page, /^1 person$/);
  await look(page, 'large-people');

  await visit('/schedules');
  await acceptWarnings(page);
  await press('Override');
  await pick('Schedule', 'rota999');
  await look(page, 'large-override');
  await press('Save override', page.getByRole('dialog'));
  await sees(page, 'You are on call in rota999');
  await sees(page, 'Pages cannot reach you');
  await visit('/');
  await page.getByRole('region', { name: 'On call now' }).getByText('rota999').waitFor();
}

await withServer(async (server) => {
  const size = {
    users: MANY,
    teams: MANY,
    schedules: MANY,
    services: SERVICES,
    keys: MANY,
    probes: MANY,
    heartbeats: MANY,
  };
  await server.apply(company(size, (await receiver()).url));
  step('the CLI lists everything');
  await checkCli(server);

  step('screens stay small');
  const page = await server.open('ricardo', '/me'),
    visit = visitor(page),
    calls = recordCalls(page);
  await visit('/me', { reload: true }); // so that its calls do not count for the first screen
  for (const path of SCREENS) {
    calls.length = 0;
    await visit(path);
    const own = calls.filter((call) => !POLLED.includes(call));
    assert.ok(own.length <= CALLS_MAX, `${path} calls ${calls}`);
    assert.ok((await page.locator('*').count()) <= ELEMENTS_MAX, `${path} has too many elements`);
  }

  step('the last service comes first while it has an alert');
  await server.call('ricardo', 'AlertService/TriggerAlert', { service: 'svc999', signal: { summary: 'Down' } });
  await visit('/services');
  await until('its row', async () =>
    /svc999[^]*1 triggered[^]*Person 999/.test(await page.locator('tbody tr').first().innerText()),
  );

  step('searches and pickers find the last item');
  await checkSearches(page, visit);
  await checkEditors(server, page, visit);

  step('a long list follows changes');
  await visit('/heartbeats?q=added');
  for (let i = 0; i < 20; i++)
    await server.call('ricardo', 'HeartbeatService/CreateHeartbeat', {
      heartbeat: { name: `added${i}`, service: 'svc0', every: '3600s' },
    });
  await until('the new heartbeats', async () => (await page.locator('[data-row]').count()) === 20);

  step('the exported report has every service');
  await visit('/reports/trends');
  await sees(page, 'export the CSV to see the others');
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'Export CSV' }).click(),
  ]);
  assert.equal(distinct(fs.readFileSync(await download.path(), 'utf8'), /svc\d+/g), SERVICES);
});
