// SPDX-License-Identifier: Apache-2.0
// People join and log in again with only a browser and their email.
import assert from 'node:assert/strict';
import { PHONE, goTo, look, receiver, require, sees, step, until, withServer } from './harness.mjs';
import { mailbox } from './mailbox.mjs';
import { addWebhookContact, button, callAs, followLink, submit } from './people.mjs';

async function scan(image) {
  const SIZE = 300;
  const pixels = await image.evaluate((svg, size) => {
    const canvas = new OffscreenCanvas(size, size).getContext('2d'),
      scale = size / svg.viewBox.baseVal.width;
    canvas.scale(scale, scale);
    canvas.fill(new Path2D(svg.querySelector('path').getAttribute('d')));
    return canvas
      .getImageData(0, 0, size, size)
      .data.filter((_, i) => i % 4 === 3)
      .join();
  }, SIZE);
  return require('jsqr')(
    Uint8ClampedArray.from(pixels.split(',').flatMap((ink) => [255 - ink, 255 - ink, 255 - ink, 255])),
    SIZE,
    SIZE,
  ).data;
}

await withServer(async (server) => {
  const admin = await server.login(),
    mail = await mailbox(),
    hook = await receiver();
  await callAs(admin, 'ProviderService/CreateProvider', { provider: mail.provider });
  await callAs(admin, 'ProviderService/CreateProvider', {
    provider: { name: 'hook', channel: 'CHANNEL_WEBHOOK', url: hook.url },
  });
  await callAs(admin, 'TeamService/CreateTeam', { team: { name: 'platform' } });

  step('the admin invites three people into a team; a wrong address stays in the form');
  await goTo(admin, '/people?invite');
  const addresses = admin.getByLabel('Email addresses or names');
  await addresses.fill('Noor Aziz <noor@example.org>, "Braun, Felix" <felix@example.org>\nsam@@example');
  await admin.getByLabel('Team (optional)').fill('platform');
  await admin.keyboard.press('Enter');
  await look(admin, 'invite');
  await button(admin, 'Send 2 invitations').click();
  await sees(admin, '2 invited, 1 not invited');
  assert.equal(await addresses.inputValue(), 'sam@@example');
  await addresses.fill('sam@example.org');
  await admin.getByRole('radio', { name: 'Viewer' }).check();
  await button(admin, 'Send 1 invitation').click();
  await sees(admin, '3 invitations created');
  await submit(admin, 'Close');
  assert.deepEqual((await callAs(admin, 'TeamService/GetTeam', { name: 'platform' })).team.members, [
    'noor',
    'felix',
    'sam',
  ]);

  step('the first admin gets a login address by verifying an email contact method');
  await goTo(admin, '/me?add=1');
  await admin.getByLabel('Channel').selectOption({ label: 'Email' });
  await admin.getByRole('dialog').getByRole('textbox').fill('ricardo@example.org');
  await button(admin, 'Send code').click();
  await admin.getByLabel('Verification code').fill(await mail.take('ricardo@example.org', /(?<=code is )\d{6}/));
  await submit(admin, 'Verify');
  await admin.getByRole('definition').getByText('ricardo@example.org').waitFor();

  step('the admin proposes a contact method, and logs out');
  await goTo(admin, '/people?q=felix');
  await admin.getByRole('link', { name: 'Braun, Felix' }).click();
  await button(admin, 'Add contact method').click();
  await admin.getByRole('dialog').getByRole('textbox').fill('felix-pager');
  await look(admin, 'person-add-contact');
  await submit(admin, 'Add for confirmation');
  await sees(admin, 'Waiting for confirmation');
  await look(admin, 'person');
  await callAs(admin, 'SessionService/LogOut');

  step('Noor adds and tests a contact method on her phone');
  const inNewYork = await server.stranger({ viewport: PHONE, timezoneId: 'America/New_York' });
  const phone = await followLink(inNewYork, await mail.take('noor@example.org'));
  await until('her time zone', async () => {
    const { accounts } = await server.call('ricardo', 'AccountService/ListAccounts', { user: 'noor' });
    return accounts[0].user.timeZone === 'America/New_York';
  });
  await sees(phone, 'Low urgency: immediately');
  await sees(phone, 'Verify a contact method for urgent alerts first');
  await look(phone, 'invited');
  await addWebhookContact(phone, hook, 'noor-pager');
  await button(phone, 'Send me a test page').click();
  await hook.take('test');
  await look(phone, 'welcome');
  await phone.getByRole('link', { name: 'It arrived' }).click();

  step('she edits her rules and time zone, and creates a token with the defaults');
  await goTo(phone, '/me');
  await button(phone, 'Default notification rules').click();
  await button(phone, 'Add rule').click();
  await phone.getByLabel('Channel').selectOption({ label: 'Webhook' });
  await phone.getByLabel('Notify after', { exact: true }).fill('5');
  await phone.getByLabel('Send low-urgency alerts even without a rule').uncheck();
  await look(phone, 'rules');
  await button(phone, 'Save rules').click();
  await sees(phone, 'Every urgent page to Noor Aziz will start 5 min late.');
  await button(phone, 'Save anyway').click();
  await phone.getByRole('dialog', { name: 'Default notification rules' }).waitFor({ state: 'hidden' });
  await sees(phone, /High urgency: after 5/);
  assert.ok((await server.call('ricardo', 'UserService/GetUser', { name: 'noor' })).user.noLowUrgencyFallback);
  await button(phone, 'Edit: Webhook noor-pager').click();
  await phone.getByLabel('Use the default').uncheck();
  await button(phone, 'Add rule').click();
  await submit(phone, 'Save contact method');
  await sees(phone, /High urgency: immediately, after 5/);
  await button(phone, 'Edit profile').click();
  await phone.getByLabel('Time zone').fill('Asia/Tokyo');
  await submit(phone, 'Save profile');
  await sees(phone, 'Asia/Tokyo');
  await button(phone, 'New token').click();
  await submit(phone, 'Create token');
  const token = await phone.locator('.secret code').textContent();
  await submit(phone, 'Close');

  step('she creates and revokes a calendar feed');
  await button(phone, 'New feed').click();
  assert.match(await phone.locator('.secret code').textContent(), /\/calendar\//);
  await submit(phone, 'Close');
  await phone.getByRole('button', { name: 'Revoke the feed' }).click();
  await submit(phone, 'Revoke');
  await sees(phone, 'A feed shows your shifts');

  step('a QR code logs in a second device; it and the token survive her logout');
  await button(phone, 'Log in on a phone').click();
  const tablet = await followLink(await server.stranger(), await scan(phone.getByRole('img', { name: 'QR code' })));
  await look(phone, 'qr');
  await submit(phone, 'Close');
  await look(phone, 'profile');
  await button(phone.getByRole('main'), 'Log out').click();
  await sees(phone, 'You are logged out');
  assert.equal((await callAs(tablet, 'AccessService/WhoAmI')).actor.name, 'noor');
  assert.ok(
    (
      await phone.request.post('/watchfire.v1.AccessService/WhoAmI', {
        data: {},
        headers: { authorization: `Bearer ${token}` },
      })
    ).ok(),
  );

  step('she logs in again by email, after a scanner has opened the link');
  await phone.goto('/me');
  await phone.getByLabel('Work email').fill('Noor@example.org');
  await button(phone, 'Email me a login link').click();
  await sees(phone, 'Check your email');
  await look(phone, 'login-email');
  const link = await mail.take('noor@example.org');
  assert.equal((await fetch(link)).status, 200);
  await sees(await followLink(phone, link), 'noor-pager');
  assert.equal((await fetch(link)).status, 403);

  step('Felix confirms the proposal without a code');
  await followLink(tablet, await mail.take('felix@example.org'));
  await sees(tablet, 'Are these yours?');
  await look(tablet, 'confirm');
  await button(tablet, 'Confirm 1 contact method').click();
  await button(tablet, 'Send me a test page').click();
  assert.match(JSON.stringify(await hook.take('test')), /felix-pager/);

  step('a viewer sees people, but no addresses or controls');
  await followLink(tablet, await mail.take('sam@example.org'));
  await goTo(tablet, '/people');
  await sees(tablet, 'Noor Aziz');
  assert.equal(await tablet.getByRole('main').locator('button, summary').count(), 0);
  assert.doesNotMatch(JSON.stringify(await callAs(tablet, 'AccountService/ListAccounts')), /@example|-pager/);
});
