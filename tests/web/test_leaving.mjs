// SPDX-License-Identifier: Apache-2.0
// The first admin leaves, and paging goes on. Revoking a compromised account stays strict.
import assert from 'node:assert/strict';
import { acceptWarnings } from './forms.mjs';
import { goTo, look, receiver, sees, step, until, withServer } from './harness.mjs';
import { addWebhookContact, button, callAs, followLink, manage, submit } from './people.mjs';

const LAYER = { users: ['ricardo'], unit: 'TURN_UNIT_WEEK', firstHandover: '2024-01-01T09:00' };

await withServer(async (server) => {
  const first = await server.login(),
    hook = await receiver();

  async function invite(by, name, role) {
    await goTo(by, '/people');
    await button(by, 'Invite people').click();
    await by.getByLabel('Email addresses or names').fill(name);
    await by.getByRole('radio', { name: new RegExp(`^${role}`) }).check();
    await submit(by, 'Create 1 invitation');
    const url = await by.locator('.secret code').textContent();
    await submit(by, 'Close');
    return followLink(await server.stranger(), url);
  }

  step('the first admin sets up everything, and is on call without a contact method');
  await callAs(first, 'ProviderService/CreateProvider', {
    provider: { name: 'hook', channel: 'CHANNEL_WEBHOOK', url: hook.url },
  });
  await callAs(first, 'ScheduleService/CreateSchedule', {
    schedule: { name: 'primary', timeZone: 'UTC', layers: [LAYER] },
  });
  await callAs(first, 'PolicyService/CreatePolicy', {
    policy: { name: 'default', steps: [{ schedules: ['primary'] }] },
  });
  await callAs(first, 'ServiceService/CreateService', { service: { name: 'checkout', policy: 'default' } });
  const { secret } = await callAs(first, 'ServiceService/CreateRoutingKey', { service: 'checkout' });
  const maria = await invite(first, 'Maria Keller', 'Responder'),
    yuki = await invite(first, 'Yuki Mori', 'Responder');
  await addWebhookContact(yuki, hook, 'yuki-pager');
  await manage(first, 'Maria Keller', 'Change access level');
  await first.getByRole('radio', { name: /^Admin/ }).check();
  await submit(first, 'Save access level');
  await goTo(maria, '/people');
  await sees(maria, 'ricardo has on-call duties but cannot be paged');
  await maria.getByLabel('Actions for ricardo').waitFor();
  await look(maria, 'people');

  step('Maria sees what a revocation would do, and offboards him instead');
  await manage(maria, 'ricardo', 'Revoke as compromised…');
  await sees(maria, 'You will be logged out too');
  await sees(maria, 'Nobody will be on call in schedule primary');
  await look(maria, 'revoke');
  await submit(maria, 'Cancel');
  await manage(maria, 'ricardo', 'Offboard…');
  await sees(maria.getByRole('dialog').locator('footer'), /cannot be paged|page nobody|reach nobody/);
  await sees(maria, /Maria Keller.* cannot be paged/);
  assert.equal(await maria.getByRole('dialog').getByText('is on call, but cannot be paged').count(), 0);
  await look(maria, 'offboard-unpageable');
  await maria.getByLabel('On-call duties go to').fill('Yuki');
  await maria.keyboard.press('Enter');
  await sees(maria, 'Yuki Mori will be on call in schedule primary');
  await sees(maria, '1 integration key');
  assert.doesNotMatch(await maria.getByRole('dialog').innerText(), /key-/);
  await look(maria, 'offboard');
  await acceptWarnings(maria);
  await submit(maria, 'Transfer and offboard');
  await until('his logout', () => first.url().includes('/login'));

  step('Yuki logs out everywhere, is paged through his key, and acknowledges by link');
  await goTo(yuki, '/me');
  await button(yuki, 'Log out everywhere').click();
  await button(yuki, 'End all sessions').click();
  await sees(yuki, 'Log in to Watchfire');
  const event = {
    routing_key: secret,
    event_action: 'trigger',
    payload: { summary: 'Checkout fails', source: 'test', severity: 'critical' },
  };
  assert.ok((await yuki.request.post('/v2/enqueue', { data: event })).ok());
  const page = await yuki.context().newPage();
  await page.goto(
    /\/a\/[\w-]+/.exec(
      JSON.stringify(await hook.take((m) => m.kind === 'alert' && JSON.stringify(m).includes('Checkout fails'))),
    )[0],
  );
  await page.getByRole('button', { name: 'Acknowledge' }).click();
  await until('the acknowledgement', async () =>
    (await callAs(maria, 'AlertService/ListAlerts')).alerts.some((alert) => alert.acknowledgedBy === 'yuki-mori'),
  );

  step('revoking an account suspends what it created, until an admin takes ownership');
  const sam = await invite(maria, 'sam', 'Responder');
  await callAs(sam, 'SilenceService/CreateSilence', {
    silence: { name: 'quiet', service: 'checkout', endsAt: new Date(Date.now() + 3600_000) },
  });
  await manage(maria, 'sam', 'Revoke as compromised…');
  await submit(maria, 'Revoke account');
  await button(maria, 'Take ownership: silence quiet').click();
  await maria.getByText('Suspended resources').waitFor({ state: 'detached' });

  step('Maria sets up single sign-on, and edits it without the secret');
  await goTo(maria, '/settings/sso');
  await maria.getByLabel('Issuer URL').fill(hook.url.replace('http', 'https'));
  await maria.getByLabel('Client ID').fill('watchfire');
  await maria.getByLabel('Client secret', { exact: true }).fill('s3cret');
  await button(maria, 'Save single sign-on').click();
  await maria.getByLabel('Email domain').and(maria.locator('[aria-invalid=true]')).fill('@example.org');
  await button(maria, 'Save single sign-on').click();
  await button(maria, 'Turn off').waitFor();
  await button(maria, 'Add group').click();
  await maria.getByLabel('Group name').fill('sre');
  await button(maria, 'Save single sign-on').click();
  await sees(maria, /^Saved$/);
  await look(maria, 'sso');
  const { oidc } = await callAs(maria, 'SessionService/GetOidc');
  assert.deepEqual([oidc.hasSecret, oidc.groupRoles], [true, [{ group: 'sre', role: 'ROLE_RESPONDER' }]]);
  await sees(maria, 'Access levels by group are not in effect yet');

  step('the groups that a provider sent are shown; system.identity_providers has the real logins');
  // A protobuf field of under 128 bytes. The tags are those of OidcLogin, and of GetOidcResponse.recent_logins.
  const field = (tag, bytes) => [...tag, bytes.length, ...Buffer.from(bytes)];
  const login = (user, claim, ...groups) =>
    field([0x8a, 1], [...field([0x0a], user), 0x18, claim, ...groups.flatMap((group) => field([0x22], group))]);
  const logins = [login('maria', 1, '07dd8a60-bf6d-4e17-8844-230b77145381', '<b>sre'), login('bo', 3), login('cy', 2)];
  await maria.route('**/GetOidc*', async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, body: Buffer.concat([await response.body(), Buffer.from(logins.flat())]) });
  });
  await maria.reload();
  for (const text of ['2 groups, 0 mapped', '<b>sre', 'there are too many', 'sent no groups']) await sees(maria, text);
  await look(maria, 'sso-groups');
});
