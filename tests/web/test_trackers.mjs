// SPDX-License-Identifier: Apache-2.0
// An admin connects a GitHub repository, and resolving an incident turns its open tasks into action items with tickets.
// system.trackers has the strict mocks. This one only stores issues.
import assert from 'node:assert/strict';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import { look, sees, step, until, withServer } from './harness.mjs';

const issues = [];
let refusesIssues = false;

function answer(method, path, body) {
  const issue = issues[Number(/issues\/(\d+)/.exec(path)?.[1]) - 1];
  if (issue) return [200, Object.assign(issue, body)];
  if (!path.includes('/issues')) return [200, { full_name: 'example/shop', has_issues: true, private: false }];
  if (method === 'GET') return [200, issues];
  if (refusesIssues) return [403, { message: 'Resource not accessible by personal access token' }];
  if (!body.title) return [422, { message: 'Invalid request.' }];
  issues.push({ ...body, number: issues.length + 1, state: 'open', repository_url: '/repos/example/shop' });
  return [201, issues.at(-1)];
}

const github = createServer(async (request, response) => {
  const [status, body] = answer(request.method, request.url, JSON.parse((await text(request)) || '{}'));
  response.writeHead(status).end(JSON.stringify(body));
});
await new Promise((resolve) => github.listen(0, '127.0.0.1', resolve).unref());

await withServer(async (server) => {
  const cli = (...words) => server.cli('ricardo', ...words);
  await server.call('ricardo', 'TeamService/CreateTeam', { team: { name: 'payments', displayName: 'Payments' } });
  await cli('user', 'profile', 'ricardo', '--timezone', 'Pacific/Pago_Pago');

  step('a tracker is created and tested');
  const page = await server.open('ricardo', '/trackers/new'),
    dialog = page.getByRole('dialog');
  const click = (name, within = page) => within.getByRole('button', { name }).first().click();
  await page.getByRole('textbox', { name: 'Name' }).first().fill('Shop');
  await page.getByLabel('Product').selectOption({ label: 'GitHub Issues' });
  await page.getByLabel(/^URL/).fill(`http://127.0.0.1:${github.address().port}`);
  await page.getByLabel('Project').fill('example/shop');
  await page.getByLabel('API token').fill('a-token');
  await page.getByRole('spinbutton', { name: 'Check tickets every' }).fill('1');
  await page.getByLabel('Check tickets every: unit').selectOption({ label: 'seconds' });
  await click(/^Create/);
  await click('Test connection');
  await sees(page, 'example/shop is public');
  await look(page, 'public-repository');
  await page.getByLabel('Allow a public repository').check();
  await click(/^Save/);
  await until('the opt-in', async () => {
    const { tracker } = await server.call('ricardo', 'TrackerService/GetTracker', { name: 'shop' });
    return tracker.allowPublic;
  });
  await click('Test connection');
  await sees(page, 'Last test passed: the token can open tickets in example/shop');
  await look(page, 'tracker');

  step('the dialog that resolves an incident offers its open tasks');
  await server.call('ricardo', 'IncidentService/DeclareIncident', { title: 'Card payments time out' });
  await cli('task', 'add', '1', 'Add a timeout alert');
  await page.goto('/i/1');
  await click(/^Resolve/);
  await sees(page, 'Each gets a ticket');
  await look(page, 'resolve-with-tasks');
  await click('Resolve', dialog);
  await until('the ticket', () => issues.length);
  await cli('task', 'add', '1', 'Order pizza');
  await page.goto('/i/1/review');
  await page.getByRole('link', { name: 'example/shop#1' }).waitFor();
  await sees(page, 'No due date');
  await sees(page, 'no GitHub account was found');

  step("a team's action item shows the tracker's refusal");
  refusesIssues = true;
  await click('Add action item');
  await dialog.getByLabel('Title').fill('Retry declined payments');
  await dialog.getByLabel('Owner').selectOption({ label: 'Only the team' });
  await dialog.getByLabel(/^Team/).selectOption({ label: 'Payments' });
  const day = new Date(Date.now() + 20 * 86400000).toISOString().slice(0, 10);
  await dialog.getByLabel('Due date').fill(day);
  await look(page, 'add-action');
  await click(/^Add$/, dialog);
  await sees(page, 'Team Payments');
  await sees(page, 'Resource not accessible by personal access token');
  await look(page, 'action-tickets');
  refusesIssues = false;
  await page.getByRole('link', { name: 'example/shop#2' }).waitFor();
  assert.match(issues[1].body, new RegExp(`Due: . ${day.slice(8)} `));

  step('both sides close each other, and a ticket is unlinked');
  await click('Done: Add a timeout alert');
  await until('the closed ticket', () => issues[0].state === 'closed');
  Object.assign(issues[1], { state: 'closed', state_reason: 'not_planned' });
  await sees(page, 'Dropped');
  await click('Ticket: Retry declined payments');
  await look(page, 'change-ticket');
  await dialog.getByLabel(/^Or/).selectOption({ label: 'Unlink example/shop#2' });
  await click('Save', dialog);
  await page.getByRole('link', { name: 'example/shop#2' }).waitFor({ state: 'detached' });

  step('the remaining task gets a due date later');
  await click('Set due date: Order pizza');
  await click('Set due date', dialog);
  await page.getByRole('link', { name: 'example/shop#3' }).waitFor();
  assert.deepEqual(
    issues.map(({ title }) => title),
    ['Add a timeout alert', 'Retry declined payments', 'Order pizza'],
  );
});
