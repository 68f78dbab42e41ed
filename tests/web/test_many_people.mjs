// SPDX-License-Identifier: Apache-2.0
// A batch of invitations survives a reload, and pickers search 3,000 people.
import assert from 'node:assert/strict';
import { changeShift, formSteps } from './forms.mjs';
import { look, sees, step, withServer } from './harness.mjs';
import { followLink } from './people.mjs';
import { times } from './setups.mjs';

await withServer(async (server) => {
  const call = (method, request) => server.call('ricardo', method, request);
  const page = await server.open('ricardo', '/people?invite=1', { serviceWorkers: 'block' });
  const { field, pick, press } = formSteps(page);

  step('the page is reloaded before the answer to the 14th invitation');
  const invitees = times(39, (i) => `guest${i}`);
  let sent = 0,
    onapplied;
  const applied = new Promise((resolve) => (onapplied = resolve));
  await page.route('**/InviteUser', (route) => (++sent === 14 ? route.fetch().then(onapplied) : route.continue()));
  await field('Email addresses or names').fill(invitees.map((name) => `${name}@example.org`).join('\n'));
  await field('Team (optional)').fill('Platform');
  await page.keyboard.press('Enter');
  await press('Create team');
  await page.getByText('There is no team called').waitFor({ state: 'detached' });
  await look(page, 'invite-batch');
  await press('Create 39 invitations');
  assert.ok((await applied).ok());
  await sees(page, '13 of 39 invited');
  assert.doesNotMatch(await page.evaluate(() => JSON.stringify(localStorage)), /login\/link/);
  await page.reload();
  await sees(page, 'This batch was interrupted');
  await look(page, 'invite-interrupted');

  step('continuing gives everyone one account, a link and their team');
  await press('Continue');
  await sees(page, '39 invitations created');
  const links = await page.getByRole('dialog').locator('code').allInnerTexts();
  assert.equal(new Set(links).size, 39);
  assert.deepEqual((await call('TeamService/GetTeam', { name: 'platform' })).team.members, invitees);
  assert.equal((await call('UserService/ListUsers', { kind: 'ACTOR_KIND_USER' })).users.length, 40);
  await followLink(await server.stranger(), links[13]);
  await page.reload();
  assert.equal(await field('Email addresses or names').inputValue(), '');

  step('a menu of 3,000 people is searched, and keeps its value if nothing matches');
  await server.apply({
    users: times(3000, (i) => ({ name: `user${i}`, display_name: `Person ${i}` })),
    schedules: [
      {
        name: 'ops',
        time_zone: 'UTC',
        layers: [{ users: ['user0', 'user1'], unit: 'week', first_handover: '2026-01-05T09:00' }],
      },
    ],
  });
  await page.goto('/oncall/ops');
  await changeShift(page, 'Override');
  await pick('On call', 'Person 2999');
  await sees(page, /Person 2999. would be on call/);
  await field('On call').fill('no such person');
  await sees(page, 'No matches');
  await page.keyboard.press('Escape');
  assert.equal(await field('On call').inputValue(), 'Person 2999');
  await field('On call').fill('person 29');
  await look(page, 'search-3000');
  await page.keyboard.press('Enter');
  await sees(page, /Person 29\D would be on call/);
  await pick('On call', 'Nobody');
  await sees(page, 'Nobody would be on call');
});
