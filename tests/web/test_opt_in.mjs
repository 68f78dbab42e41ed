// SPDX-License-Identifier: Apache-2.0
// The console shows what a stakeholder that has opted out does not get, and opts in. It also shows and removes waivers.
import assert from 'node:assert/strict';
import { look, sees, step, until, withServer } from './harness.mjs';

await withServer(async (server) => {
  const call = (method, request) => server.call('ricardo', method, request);
  const page = await server.login();
  const click = (name) => page.getByRole('button', { name }).filter({ visible: true }).last().click();
  const create = (name, more) =>
    call('StakeholderService/CreateStakeholder', { stakeholder: { name, emails: [`${name}@example.org`], ...more } });
  await create('staff', { internalPostmortems: true });
  await create('partner', { noLinks: true, noInternalPostmortems: true });
  const incidentId = 'INC-1';
  await call('IncidentService/DeclareIncident', { title: 'Checkout is failing', severity: 'SEVERITY_SEV1' });
  await call('IncidentService/ChangeIncidentState', { incidentId, to: 'INCIDENT_STATE_RESOLVED' });
  await call('PostmortemService/UpdatePostmortem', {
    postmortem: { incidentId, whatHappened: 'A bad deploy', remedy: 'Canaries' },
  });

  step('the dialog names who gets the internal text, and who does not');
  await page.goto('/i/1/review');
  await click(/^Publish/);
  await sees(page, 'Not sent to partner@example.org');
  await sees(page, 'May not reach staff@example.org');
  await look(page, 'publish-excluded');

  step('both settings are off, and turning one on opts in to only that one');
  await page.goto('/stakeholders/partner');
  const postmortems = page.getByLabel('Send internal post-mortems');
  assert.equal(await postmortems.isChecked(), false);
  assert.equal(await page.getByLabel('Links work without a login').isChecked(), false);
  await postmortems.check();
  await look(page, 'stakeholder-opt-in');
  await click(/^Save/);
  await until('the opt-in', async () => {
    const { stakeholder } = await call('StakeholderService/GetStakeholder', { name: 'partner' });
    return stakeholder.noLinks && stakeholder.internalPostmortems && !stakeholder.noInternalPostmortems;
  });

  step('a new stakeholder gets no internal post-mortems');
  await page.goto('/stakeholders/new');
  assert.equal(await page.getByLabel('Send internal post-mortems').isChecked(), false);

  step('a waiver is shown, and can be removed');
  const checks = [{ point: 'docs', owner: 'ricardo', evidence: 'In the wiki' }];
  await call('ServiceService/CreateService', { service: { name: 'shop', stage: 'STAGE_DEVELOPMENT', checks } });
  await page.goto('/services/shop?view=readiness');
  await sees(page, 'Waived: It has no runbook.');
  await look(page, 'checklist-waiver');
  await click(/^Edit ?: /);
  await page.getByRole('textbox', { name: 'Evidence' }).fill('');
  await click('Save item');
  await sees(page, 'Checked automatically: It has no runbook');
});
