// SPDX-License-Identifier: Apache-2.0
// A private incident from its declaration to its opening, and a quiet one until it is announced.
import assert from 'node:assert/strict';
import { goTo, look, sees, step, until, withServer } from './harness.mjs';

const SECRET = /payroll/i;
const LOCKED = 'Only its members can read this incident.';
const click = (within, name) => within.getByRole('button', { name }).filter({ visible: true }).last().click();

async function confirm(page, name) {
  await click(page.getByRole('dialog'), name);
  await page.getByRole('dialog').waitFor({ state: 'detached' });
}

async function declare(page, title, visibility, notice) {
  await click(page, /^Declare/);
  await page.getByLabel('What is wrong').fill(title);
  await page.getByLabel('Visibility').selectOption(visibility);
  await sees(page, notice);
  await look(page, `private-declare-${visibility}`);
  await confirm(page, 'Declare');
}

await withServer(async (server) => {
  await server.addUser('ada', 'responder', 'Ada');
  await server.addUser('blake', 'responder', 'Blake');
  const ada = await server.open('ada', '/incidents');

  step('Ada declares it, and her drafts stay in the tab');
  await declare(ada, 'Payroll data was copied', '2', 'Only members can read this.');
  await ada.getByRole('heading', { name: 'Payroll data was copied' }).waitFor();
  await ada.getByLabel('Note', { exact: true }).fill('The **payroll key** is revoked');
  await until('the draft', async () => SECRET.test(await ada.evaluate(() => JSON.stringify(sessionStorage))));
  assert.doesNotMatch(await ada.evaluate(() => JSON.stringify(localStorage)), SECRET);
  await click(ada, 'Add note');
  await ada.locator('strong', { hasText: 'payroll key' }).waitFor();
  await look(ada, 'private-member');

  step('a group lead can hand off, and a token reads only what its scopes allow');
  const role = { incidentId: 'INC-1', role: 'INCIDENT_ROLE_OPS_LEAD', group: 'payroll' };
  await server.call('ada', 'IncidentService/OfferRole', { ...role, to: 'ada' });
  await server.call('ada', 'IncidentService/AcceptRole', role);
  const question = { objects: ['incident/INC-1'], actions: ['offer/operations/payroll'], withTargets: true };
  const [{ actions }] = (await server.call('ada', 'ActionService/GetAllowedActions', question)).objects;
  assert.equal(actions.length, 1);
  assert.ok(actions[0].targets.includes('blake'));
  const token = await server.cli('ada', 'token', 'create', 'narrow', '--scope', 'ActionService', '-q');
  const answer = await fetch(`${server.url}/watchfire.v1.ActionService/GetAllowedActions`, {
    method: 'POST',
    headers: { authorization: `Bearer ${token}`, 'content-type': 'application/json' },
    body: JSON.stringify({ objects: question.objects }),
  });
  assert.match(await answer.text(), /not for|scope/i);
  assert.equal(answer.status, 403);

  step('a status update starts empty');
  await click(ada, /^Status update/);
  const update = ada.getByRole('region', { name: 'Write' }).locator('textarea');
  assert.equal(await update.inputValue(), '');
  await update.press('Escape');

  step('Blake sees only that it exists, except while he is a member');
  const blake = await server.open('blake', '/i/1');
  await sees(blake, LOCKED);
  assert.doesNotMatch(await blake.content(), SECRET);
  await click(ada, 'Members (1)');
  await ada.getByLabel('Add people').fill('Blake');
  await ada.getByRole('option', { name: 'Blake' }).click();
  await confirm(ada, 'Add members');
  await sees(blake, 'payroll key');
  await click(ada, 'Members (2)');
  await look(ada, 'private-members');
  await click(ada, 'Remove Blake');
  await sees(blake, LOCKED);
  await until('the text to go', async () => !SECRET.test(await blake.content()));
  await confirm(ada, 'Close');

  step('an admin joins from the brief, and the members see that');
  const admin = await server.open('ricardo', '/i/1/brief');
  await sees(admin, LOCKED);
  await look(admin, 'private-locked');
  await click(admin, 'Join as admin');
  await confirm(admin, 'Join');
  await sees(admin, 'payroll key');
  await sees(ada, 'joined INC-1 as an admin');

  step('Ada opens it to everyone');
  await click(ada, 'Open to everyone');
  await ada.getByLabel('Type 1 to confirm').fill('1');
  await look(ada, 'private-open');
  await confirm(ada, 'Open to everyone');
  await sees(blake, 'payroll key');
  await ada.locator('[data-private]').waitFor({ state: 'detached' });

  step('a quiet incident is announced');
  await goTo(ada, '/incidents');
  await declare(ada, 'Odd logins', '1', 'until the commander announces');
  await sees(ada, 'This incident is not announced.');
  await click(ada, 'Announce');
  await confirm(ada, 'Announce');
  await sees(ada, 'announced INC-2');
});
