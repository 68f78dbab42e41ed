// SPDX-License-Identifier: Apache-2.0
// An incident is resolved late with one request. Its work stays open, and its times are corrected.
import assert from 'node:assert/strict';
import { look, sees, step, until, withServer } from './harness.mjs';

const MINUTE = 60_000;
const field = (minutesAgo) => new Date(Date.now() - minutesAgo * MINUTE).toISOString().slice(0, 16);

await withServer(async (server) => {
  const cli = (...words) => server.cli('ricardo', ...words),
    call = (method, body) => server.call('ricardo', method, body);
  const incident = async (incidentId) => (await call('IncidentService/GetIncident', { incidentId })).incident;
  await cli('user', 'profile', 'ricardo', '--timezone', 'UTC');
  await call('SiteService/CreateSite', { site: { name: 'status', url: 'https://status.example', groups: ['API'] } });
  await call('PolicyService/CreatePolicy', { policy: { name: 'shop', steps: [{ users: ['ricardo'] }] } });
  await call('ServiceService/CreateService', { service: { name: 'shop', policy: 'shop' } });
  const { alert } = await call('AlertService/TriggerAlert', { service: 'shop', signal: { summary: 'Orders fail' } });
  await call('IncidentService/DeclareIncident', { alertId: alert.id, severity: 'SEV2', componentGroups: ['API'] });
  await cli('status', 'post', '1', 'issue', 'Requests are failing.');
  await cli('task', 'add', '1', 'Add a replica', '--owner', 'ricardo');
  await cli('incident', 'update', '1', '--start', `${field(90)}:00Z`);

  step('one request does everything, so a lost connection leaves nothing half done');
  const page = await server.open('ricardo', '/i/1?tab=tasks'),
    dialog = page.getByRole('dialog');
  const click = (name, within = page) => within.getByRole('button', { name }).first().click();
  const writes = [];
  page.on('request', (request) =>
    writes.push(...(/\/((Resolve|Post|Convert|Change)\w+)$/.exec(request.url())?.slice(1, 2) ?? [])),
  );
  await click(/^Resolve/);
  await sees(page, '1 task stays open as a follow-up');
  await sees(page, 'Also resolve its 1 open alert');
  await dialog.getByLabel(/^If it ended earlier/).fill(field(70));
  await look(page, 'resolve');
  await click('Resolve', dialog);
  await dialog.waitFor({ state: 'detached' });
  assert.deepEqual(writes, ['ResolveIncident']);
  assert.equal((await call('AlertService/GetAlert', { alertId: alert.id })).alert.state, 'ALERT_STATE_RESOLVED');
  const { statusEntry, statusOutage } = await call('IncidentService/GetBrief', { incidentId: 'INC-1' });
  const { startedAt, endedAt } = await incident('INC-1');
  assert.deepEqual([statusEntry, statusOutage], [undefined, { startedAt, endedAt }]);

  step('the task has one row, which is open');
  await sees(page, 'Task 1 ·');
  await page.getByRole('button', { name: 'Edit: Add a replica' }).waitFor();
  assert.equal(await page.getByRole('checkbox', { name: 'Done: Add a replica' }).isChecked(), false);
  await cli('task', 'add', '1', 'Write the runbook', '--owner', 'ricardo');
  await page.getByRole('button', { name: 'Set due date: Write the runbook' }).waitFor();
  await look(page, 'follow-ups');

  step('the start is corrected');
  await click(/^More/);
  await page.getByText('Correct start and end').click();
  await dialog.getByLabel(/^Began/).fill(new Date(Date.parse(endedAt) - 45 * MINUTE).toISOString().slice(0, 16));
  await look(page, 'correct-times');
  await click('Save', dialog);
  await dialog.waitFor({ state: 'detached' });
  await page.goto('/i/1/review');
  await click('Preview');
  await sees(page, '45 min');
  await sees(page, 'No due date');
  await look(page, 'postmortem-follow-ups');

  step('its owner closes the work in the list and on the dashboard');
  await page.goto('/actions');
  await sees(page, 'Add a replica');
  await look(page, 'action-items');
  await click('Done: Write the runbook');
  await page.getByText('Write the runbook').waitFor({ state: 'detached' });
  await page.goto('/');
  await sees(page, 'Your tasks');
  await look(page, 'my-tasks');
  await click('Done: Add a replica');
  await until('no open work', async () => !(await incident('INC-1')).openTasks);
  const { actions } = await call('PostmortemService/ListActions', { all: true });
  assert.deepEqual(
    actions.map(({ state }) => state),
    ['ACTION_STATE_DONE'],
  );

  step('a past incident is recorded');
  await page.goto('/incidents');
  await click('Record past incident');
  await dialog.getByLabel('What was wrong').fill('Search was down');
  await dialog.getByLabel(/^Began/).fill(field(200));
  await dialog.getByLabel(/^Ended/).fill(field(300));
  await click('Record', dialog);
  await sees(page, 'not after its start');
  await dialog.getByLabel(/^Ended/).fill(field(170));
  await look(page, 'record');
  await click('Record', dialog);
  await page.waitForURL('**/i/2');
  await sees(page, 'Recorded afterwards as SEV3');
  await look(page, 'recorded');
});
