// SPDX-License-Identifier: Apache-2.0
// An admin makes a viewer an auditor, who then reads the audit log and downloads the evidence.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { goTo, look, navigate, sees, step, until, withServer } from './harness.mjs';

async function download(page, name) {
  const [file] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name }).click()]);
  return readFile(await file.path(), 'utf8');
}

await withServer(async (server) => {
  const call = (method, request) => server.call('ricardo', method, request);
  const steps = [60, 120, 180].map((seconds) => ({ users: ['ricardo'], wait: `${seconds}s` }));
  await call('AccessService/GrantRole', { name: 'aud', role: 'ROLE_VIEWER', displayName: 'Audrey' });
  await call('PolicyService/CreatePolicy', { policy: { name: 'search', displayName: 'Search', steps } });
  await call('PolicyService/UpdatePolicy', { policy: { name: 'search', steps: steps.slice(0, 1), repeats: 2 } });
  await call('IncidentService/DeclareIncident', { title: '=1+1', severity: 'SEVERITY_SEV2' });

  step('an admin gives the permission');
  const admin = await server.login();
  await admin.goto('/people/aud');
  await admin.getByRole('button', { name: 'Edit profile' }).click();
  await admin.getByLabel('Auditor').check();
  await look(admin, 'audit-permission');
  await admin.getByRole('button', { name: 'Save profile' }).click();
  await sees(admin, 'Viewer, auditor');

  step('the auditor sees the values before and after');
  server.loginLink =
    server.url + new URL((await call('SessionService/CreateLoginLink', { owner: 'aud' })).url).pathname;
  const page = await server.login();
  await navigate(page, 'Settings', 'Access', 'Audit log');
  await sees(page, 'Removed two escalation steps; set the repeats to 2');
  await look(page, 'audit-log');
  await page.getByRole('link', { name: 'updated the escalation policy Search' }).click();
  await sees(page.getByRole('dialog'), '3 (users: ricardo; wait: 3m)');
  await look(page, 'audit-values');
  await page.keyboard.press('Escape');
  assert.match(await download(page, 'Export CSV'), /^\ufefftime,description,[^]*removed two escalation steps/);

  step('the search limits the export');
  for (const method of ['TeamService/CreateTeam', 'AccessService/GrantRole'])
    await page.request.post(`/watchfire.v1.${method}`, { data: {}, headers: { origin: server.url } });
  await until(
    'the denied requests',
    async () => (await call('AccessService/ListAuditEntries', { refusalsOnly: true })).entries.length >= 2,
  );
  await page.reload();
  const rows = page.locator('tbody tr');
  for (const [search, count, text] of [
    ['policy', 2, /updated the escalation policy[^]*created the escalation policy/],
    ['denied audrey', 2, /GrantRole,denied[^]*CreateTeam,denied/],
    ['nothing like this', 0, /^\ufefftime,.*\n$/],
  ]) {
    await page.getByRole('searchbox', { name: 'Search entries' }).fill(search);
    await until(`the rows for ${search}`, async () => (await rows.count()) === count);
    const csv = await download(page, 'Export CSV');
    assert.match(csv, text);
    assert.equal(csv.match(/^\d{4}-\d\d-\d\d /gm)?.length ?? 0, count, csv);
  }
  await page.getByRole('button', { name: 'Clear search' }).click();

  step('a period limits the list and the export');
  await page.getByLabel('Period').selectOption('Last year');
  await sees(page, 'No entries');
  assert.equal((await download(page, 'Export CSV')).trim().split('\n').length, 1);

  step('the auditor downloads the evidence');
  await goTo(page, '/settings/evidence?range=last-quarter');
  await sees(page, /the evidence has nothing\s+for this period/);
  await goTo(page, '/settings/evidence');
  await until('this quarter', async () => (await page.getByLabel('Period').inputValue()) === 'quarter');
  await sees(page, /^[0-9a-f]{64}$/);
  await look(page, 'audit-evidence');
  assert.match(await download(page, 'Download evidence'), /Exported by: aud[^]*auditor permission[^]*## Follow-ups/);
  assert.match(await download(page, 'Incidents as CSV'), /\nINC-1,'=1\+1,/);
});
