// SPDX-License-Identifier: Apache-2.0
// Editing and withdrawing status posts in an incident.
import assert from 'node:assert/strict';
import { look, sees, step, withServer } from './harness.mjs';

await withServer(async (server) => {
  const call = (method, request) => server.call('ricardo', method, request),
    incidentId = 'INC-1';
  await call('SiteService/CreateSite', {
    site: { name: 'status', url: 'https://status.example.net', groups: ['Web', 'API'] },
  });
  await call('IncidentService/DeclareIncident', { title: 'Logins fail', severity: 1, componentGroups: ['Web'] });
  for (const body of ['Acme cannot log in.', 'Posted by mistake.'])
    await call('StatusService/PostStatus', { incidentId, kind: 'STATUS_KIND_ISSUE', body });
  const page = await server.open('ricardo', '/i/1'),
    dialog = page.getByRole('dialog');
  const click = (name) => page.getByRole('button', { name, exact: true }).click();
  await page.getByRole('link', { name: 'Customers', exact: true }).click();

  step('an edit needs a component, and an override if it promises a time');
  await click('Edit post 1');
  await dialog.getByLabel('Text').fill('Logins will be fixed in 10 minutes.');
  await dialog.getByRole('checkbox', { name: 'Web' }).uncheck();
  await click('Save');
  await sees(page, 'Select at least one component');
  await dialog.getByRole('checkbox', { name: 'API' }).check();
  await dialog.getByLabel('State of API').selectOption('Major outage');
  await click('Save');
  await sees(page, 'advises against');
  await dialog.getByLabel('Save despite').check();
  await look(page, 'post-edit');
  await click('Save');
  await sees(page, '1. Identified (edited)');

  step('a withdrawn post leaves the list');
  await click('Withdraw post 2');
  await click('Withdraw');
  await page.getByRole('button', { name: 'Edit post 2' }).waitFor({ state: 'detached' });
  await look(page, 'posts');
  await page.getByRole('link', { name: 'Timeline' }).click();
  await sees(page, 'withdrew status post 2');
  const { posts } = await call('StatusService/ListStatusPosts', { incidentId });
  assert.deepEqual(
    posts.map(({ body, componentGroups, states }) => [body, componentGroups, states]),
    [['Logins will be fixed in 10 minutes.', ['API'], { majorOutage: ['API'], operational: ['Web'] }]],
  );
});
