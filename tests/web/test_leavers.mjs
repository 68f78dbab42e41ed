// SPDX-License-Identifier: Apache-2.0
// A leaver's alerts, name and history; invitations that need a second look; and many leavers at once.
import assert from 'node:assert/strict';
import { acceptWarnings } from './forms.mjs';
import { goTo, look, receiver, sees, step, until, withServer } from './harness.mjs';
import { addWebhookContact, button, callAs, followLink, manage, submit } from './people.mjs';

const LAYER = { users: ['noor'], unit: 'TURN_UNIT_WEEK', firstHandover: '2024-01-01T09:00' };

await withServer(async (server) => {
  const page = await server.login(),
    hook = await receiver(),
    dialog = page.getByRole('dialog');
  const call = (method, data) => callAs(page, method, data);

  async function join(name, displayName) {
    const request = { name, displayName, role: 'ROLE_RESPONDER', email: `${name}@example.org` };
    const own = await followLink(await server.stranger(), (await call('AccountService/InviteUser', request)).url);
    await addWebhookContact(own, hook, `${name}-pager`);
    return own;
  }

  async function paste(text) {
    await goTo(page, '/people?invite=1');
    await page.getByLabel('Email addresses or names').fill(text);
  }

  const applyUsers = (names) => server.apply({ users: names.map((name) => ({ name })) });

  await call('ProviderService/CreateProvider', {
    provider: { name: 'hook', channel: 'CHANNEL_WEBHOOK', url: hook.url },
  });
  const noor = await join('noor', 'Noor Aziz'),
    felix = await join('felix', 'Felix Braun');
  await call('ScheduleService/CreateSchedule', { schedule: { name: 'primary', timeZone: 'UTC', layers: [LAYER] } });
  await call('PolicyService/CreatePolicy', { policy: { name: 'default', steps: [{ schedules: ['primary'] }] } });
  await call('ServiceService/CreateService', { service: { name: 'checkout', policy: 'default' } });
  await call('TeamService/CreateTeam', { team: { name: 'sre', members: ['noor'] } });
  await call('AlertService/TriggerAlert', { service: 'checkout', signal: { summary: 'Checkout fails' } });
  await callAs(noor, 'AlertService/AcknowledgeAlert', { alertId: 'ALT-1' });

  step('a new code can be sent only after a pause');
  await callAs(felix, 'ContactService/CreateContact', { contact: { channel: 'CHANNEL_WEBHOOK', address: 'second' } });
  assert.ok(await felix.getByRole('button', { name: /^Resend code in \d+ s$/ }).isDisabled());

  step('the preview names the alert that Noor holds, and who gets each duty');
  await goTo(page, '/people');
  await manage(page, 'Noor Aziz', 'Offboard…');
  await page.getByLabel('On-call duties go to').fill('Felix');
  await page.keyboard.press('Enter');
  await sees(dialog, '1 open alert will page again at once');
  await sees(dialog, /High urgency · pages .?Felix Braun/);
  await sees(dialog.getByRole('listitem').filter({ hasText: '1 team' }), 'to Felix Braun');
  await look(page, 'offboard-with-alerts');
  await acceptWarnings(page);
  await submit(page, 'Transfer and offboard');

  step('only Felix is paged, and his shift has no end');
  await goTo(page, '/');
  await sees(page, /^Paging .?Felix Braun.?$/);
  assert.doesNotMatch(await page.getByRole('region', { name: 'On call now' }).innerText(), /until/);

  step('the offboarding is undone, and Noor is on call again');
  await goTo(page, '/people');
  await sees(page.getByRole('region', { name: 'Recently offboarded' }), 'Can be undone until');
  await look(page, 'people-offboarded');
  await button(page, 'Undo the offboarding of Noor Aziz').click();
  await sees(dialog, 'They are on call at once');
  await sees(dialog, '1 contact method');
  await look(page, 'undo-offboarding');
  await submit(page, 'Undo offboarding');
  await page.getByRole('region', { name: 'Recently offboarded' }).waitFor({ state: 'detached' });
  assert.deepEqual((await call('ScheduleService/GetOnCall')).onCall[0].users, ['noor']);
  await call('AccessService/RevokeRole', { name: 'noor', successor: 'ricardo', shiftsSuccessor: 'felix' });

  step('while the identity provider has deactivated Felix, every screen that has him on call says so');
  const { secret } = await call('ScimService/CreateScimToken');
  await page.evaluate(
    ([token, body]) => fetch('/scim/v2/Users', { method: 'POST', headers: { authorization: `Bearer ${token}` }, body }),
    [secret, JSON.stringify({ userName: 'felix@example.org', active: false })],
  );
  for (const path of ['/', '/oncall', '/oncall/primary', '/services', '/policies/default']) {
    await goTo(page, path);
    await sees(page, /Felix Braun.? (\(deactivated\)|Deactivated)/);
    await look(page, `deactivated${path.replaceAll('/', '-')}`);
  }
  await call('AccountService/ReactivateUsers', { users: ['felix'] });

  step('a namesake becomes a new user, and the same person is recognised');
  await paste('');
  await button(dialog, 'Create invitations').waitFor();
  await paste('Noor Aziz, noor@example.org');
  const same = dialog.getByRole('checkbox', { name: /same person as the former user Noor Aziz/ });
  assert.ok(await same.isChecked());
  await paste('Noor Hassan, noor@other.example.org');
  await sees(dialog, 'A new user, noor2, without that history');
  assert.ok(!(await same.isChecked()));
  await look(page, 'invite-namesake');

  step('rows that will be refused are flagged, and the links of the others are shown at once');
  await paste(
    'Noor Hassan <noor@other.example.org>\nfelix@example.org\nAlex Kim <alex@example.org>\nAlex Kim <kim@example.org>',
  );
  await sees(dialog, 'Felix Braun already has an account');
  await sees(dialog, 'Somebody else is called Alex Kim');
  await button(dialog, 'Create 2 invitations').click();
  await sees(dialog, '2 invited, 2 not invited');
  assert.equal(await dialog.locator('.secret code').count(), 2);
  await look(page, 'invite-partly-refused');

  step('the same name with another address needs the word of the admin');
  await page.getByLabel('Email addresses or names').fill('Noor Aziz <noor@new.example.org>');
  await button(dialog, 'Create 1 invitation').click();
  await sees(dialog, 'This may not be the former user');
  await same.check();
  await button(dialog, 'Create 1 invitation').click();
  await sees(dialog, '3 invitations created');
  await submit(page, 'Close');
  const { users } = await call('UserService/ListUsers');
  const shown = Object.fromEntries(users.map(({ name, displayName }) => [name, displayName]));
  assert.deepEqual([shown.noor, shown.noor2], ['Noor Aziz', 'Noor Hassan']);

  step('three people leave the files at once: an admin reactivates one, and confirms the others');
  await applyUsers(['ann', 'bo', 'cy']);
  await call('TeamService/UpdateTeam', { team: { name: 'sre', members: ['ann', 'felix'] } });
  await call('PolicyService/CreatePolicy', { policy: { name: 'db', steps: [{ users: ['ann', 'bo'] }] } });
  await applyUsers([]);
  await server.cli('ricardo', 'apply', `${server.dir}/setup.yaml`, '--prune', '-y');
  await goTo(page, '/people');
  await sees(page, '3 people were deactivated');
  await sees(page.getByRole('row', { name: 'ann' }), 'Deactivated, keeps duties');
  await look(page, 'people-held');
  await goTo(page, '/people/cy');
  await button(page, 'Reactivate').click();
  await page.getByRole('region', { name: 'Deactivation' }).waitFor({ state: 'detached' });
  await goTo(page, '/people');
  await sees(page, '2 people were deactivated');
  await button(page, 'Review and confirm…').click();
  await sees(dialog.getByRole('region', { name: 'ann' }), 'to ricardo');
  await sees(dialog.getByRole('region', { name: 'bo' }), 'Reassign by hand');
  await look(page, 'confirm-deactivations');
  await submit(page, 'Confirm and offboard');
  await until('their removal', async () => (await call('UserService/ListUsers', { removed: true })).users.length === 2);
});
