// SPDX-License-Identifier: Apache-2.0
// On a phone, an admin pastes a table, corrects a column, and invites the flagged rows in a second attempt.
import assert from 'node:assert/strict';
import { PHONE, goTo, look, sees, step, withServer } from './harness.mjs';
import { button, callAs } from './people.mjs';

await withServer(async (server) => {
  const page = await server.open('ricardo', '/people', { viewport: PHONE }),
    dialog = page.getByRole('dialog'),
    field = page.getByLabel('Email addresses or names');
  const call = (method, data) => callAs(page, method, data);
  const members = async (name) => (await call('TeamService/GetTeam', { name })).team.members;
  const column = (name) => dialog.getByRole('combobox', { name });
  async function chooseTeam(name) {
    await page.getByLabel('Team (optional)').fill(name);
    await page.keyboard.press('Enter');
  }
  for (const name of ['sre', 'payments']) await call('TeamService/CreateTeam', { team: { name } });

  step('the dialog says what each column is taken for, and the admin changes it');
  await goTo(page, '/people?invite');
  await field.fill(
    [
      'Name\tKnown as\tEmail',
      'N. Aziz\tNoor Aziz\tnoor@example.org',
      'S. Wu\tSara Wu\tsara wu@example.org',
      'F. Braun\tFelix Braun\tkai@example.org',
      'K. Berg\tKai Berg\tkai@example.org',
    ].join('\n'),
  );
  assert.deepEqual([await column(/^Name/).inputValue(), await column(/^Email/).inputValue()], ['full', 'email']);
  await column(/^Known as/).selectOption('Full name');
  assert.equal(await column(/^Name/).inputValue(), '');

  step('a mistyped address and a repeated address are flagged, and not sent');
  await sees(dialog, '“sara wu@example.org” is not an email address.');
  await sees(dialog, 'Kai Berg has the same address');
  await sees(dialog, 'Felix Braun has the same address');
  await sees(dialog, 'leaves out 3');
  await look(page, 'invite-pasted');
  await chooseTeam('sre');
  await button(dialog, 'Create 1 invitation').click();
  await sees(dialog, '1 invited, 3 not invited');

  step('the second attempt keeps the columns, and changes only its own rows');
  async function correct(wrong, right) {
    await field.evaluate((area, text) => {
      area.focus();
      area.setSelectionRange(area.value.indexOf(text), area.value.indexOf(text) + text.length);
    }, wrong);
    await page.keyboard.insertText(right);
  }
  await correct('sara wu@', 'sara.wu@');
  await correct('kai@', 'felix@');
  await chooseTeam('payments');
  await look(page, 'invite-second-attempt');
  await button(dialog, 'Create 3 invitations').click();
  await sees(dialog, '4 invitations created');
  assert.deepEqual(await members('sre'), ['noor']);
  assert.deepEqual((await members('payments')).sort(), ['felix', 'kai', 'sara.wu']);
  const { users } = await call('UserService/ListUsers');
  assert.equal(users.find(({ name }) => name === 'sara.wu').displayName, 'Sara Wu');

  step('another paste gets its own columns, and a person who is listed twice is invited once');
  await goTo(page, '/people');
  await goTo(page, '/people?invite');
  await field.fill('Web\tBo Li\tbo@example.org');
  await column(/^Column 1/).selectOption('Full name');
  await field.fill('lea@example.org, max@example.org, LEA@example.org');
  await sees(dialog, 'LEA@example.org is listed twice');
  await sees(dialog, 'Invites 2 users');
});
