// SPDX-License-Identifier: Apache-2.0
// An admin turns SCIM on, sees what the provider has sent, corrects a match, confirms a demotion, and turns SCIM off.
import assert from 'node:assert/strict';
import { goTo, look, sees, step, until, withServer } from './harness.mjs';
import { button, callAs, followLink, submit } from './people.mjs';

await withServer(async (server) => {
  const page = await server.login();
  await callAs(page, 'TeamService/CreateTeam', { team: { name: 'sre', displayName: 'Site Reliability' } });
  await goTo(page, '/settings/sso');
  await sees(page, 'Set up single sign-on first');
  await look(page, 'scim-without-sso');
  await goTo(page, '/');
  await callAs(page, 'SessionService/SetOidc', {
    oidc: {
      issuer: 'https://localhost:1',
      clientId: 'watchfire',
      suffix: '@example.org',
      groupRoles: [{ group: 'on-call', role: 'ROLE_RESPONDER' }],
      groupTeams: [{ group: 'on-call', team: 'sre' }],
    },
  });

  step('the token is shown once');
  await goTo(page, '/settings/sso');
  await button(page, 'Turn on SCIM').click();
  await submit(page, 'Create token');
  const token = await page.locator('.secret code').textContent();
  await look(page, 'scim-token');
  await submit(page, 'Close');
  await sees(page, 'The provider has changed nothing with this token yet');

  step('users and groups appear as the provider sends them');
  const send = (path, body, method = 'POST') =>
    page.evaluate(
      async ([path, body, method, token]) => {
        const headers = { authorization: `Bearer ${token}` };
        return (await fetch(`/scim/v2/${path}`, { method, headers, body: JSON.stringify(body) })).json();
      },
      [path, body, method, token],
    );
  const { id } = await send('Users', { userName: 'noor@example.org', displayName: 'Noor Khan' });
  const group = await send('Groups', { displayName: 'on-call', members: [{ value: id }] });
  await send('Groups', { displayName: '<b>Everyone</b>' });
  await sees(page, '1 member · Responder, team Site Reliability');
  await sees(page, '<b>Everyone</b>');
  await sees(page, 'Not sent by the provider');
  await page.getByRole('region', { name: 'SCIM provisioning' }).scrollIntoViewIfNeeded();
  await look(page, 'scim');

  step('a group is mapped from the list');
  await button(page, 'Map to team: <b>Everyone</b>').click();
  await until('the focus', () =>
    page.evaluate(() => document.activeElement.closest('[aria-label="team mapping 2"]') && true),
  );
  await page.keyboard.type('Site');
  await page.getByRole('option', { name: 'Site Reliability' }).click();
  await button(page, 'Map to access level: <b>Everyone</b>').click();
  await look(page, 'scim-mapping');
  await button(page, 'Save single sign-on').click();
  await sees(page, '0 members · Responder, team Site Reliability');
  assert.equal(await page.getByRole('button', { name: /^Map to/ }).count(), 0);

  step('the audit log names SCIM, and no token');
  await goTo(page, '/settings/audit?q=noor');
  await page.getByRole('cell', { name: 'SCIM', exact: true }).first().waitFor();
  await page
    .getByRole('row', { name: /the access level/ })
    .getByRole('link')
    .first()
    .click();
  await sees(page.getByRole('dialog'), 'Access level');
  assert.doesNotMatch(await page.getByRole('main').innerText(), /\[(scim|tok)/);
  await submit(page, 'Close');

  step('an admin corrects a wrong match');
  await server.addUser('nkhan', 'responder', 'Noor K.');
  await goTo(page, '/people/noor');
  await button(page, 'Wrong person?').click();
  await page.getByLabel('Existing user').fill('Noor K.');
  await page.getByRole('option', { name: /Noor K\./ }).click();
  await look(page, 'scim-link');
  await submit(page, 'Link user');
  await goTo(page, '/people/nkhan');
  await button(page, 'Wrong person?').waitFor();
  await look(page, 'scim-profile');

  step('her first login leads to a contact method');
  const { url } = await callAs(page, 'SessionService/CreateLoginLink', { owner: 'nkhan' });
  await sees(await followLink(await server.stranger(), new URL(url).pathname), 'Choose how you are paged');

  step('she loses her group, and is paged until an admin confirms');
  await callAs(page, 'PolicyService/CreatePolicy', {
    policy: { name: 'checkout', displayName: 'Checkout', steps: [{ users: ['nkhan'], teams: ['sre'] }] },
  });
  const layer = { users: ['nkhan'], unit: 'TURN_UNIT_WEEK', firstHandover: '2026-01-05T09:00' };
  await callAs(page, 'ScheduleService/CreateSchedule', {
    schedule: { name: 'solo', displayName: 'Solo', timeZone: 'UTC', layers: [layer] },
  });
  await send(`Groups/${group.id}`, { displayName: 'on-call', members: [] }, 'PUT');
  await goTo(page, '/people');
  await sees(page, 'Noor K. has lost groups at the identity provider');
  await look(page, 'demotion');
  await button(page, 'Review lost groups…').click();
  await sees(page, 'Leaves Site Reliability');
  await sees(page, 'Replace them first in Solo, Checkout');
  await sees(page, 'Nobody will be on call in schedule Solo');
  await look(page, 'demotion-confirm');
  await submit(page, 'Confirm');
  assert.equal((await callAs(page, 'UserService/GetUser', { name: 'nkhan' })).user.role, 'ROLE_VIEWER');

  step('disabling revokes the token');
  await goTo(page, '/settings/sso');
  await button(page, 'Disable SCIM').click();
  await submit(page, 'Disable SCIM');
  await button(page, 'Turn on SCIM').waitFor();
  assert.equal((await callAs(page, 'ScimService/GetScim')).token, undefined);
});
