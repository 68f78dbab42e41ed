// SPDX-License-Identifier: Apache-2.0
// Adding a contact method asks for the phone, recommends a channel, and ends with a test on the muted phone.
import assert from 'node:assert/strict';
import { formSteps } from './forms.mjs';
import { goTo, look, receiver, sees, step, withServer } from './harness.mjs';
import { callAs } from './people.mjs';

const KEY = 'k'.repeat(22);

await withServer(async (server) => {
  const page = await server.login();
  const { field, press, submit } = formSteps(page);
  const push = await receiver();
  const choose = (name) => page.getByRole('radio', { name }).check();
  await callAs(page, 'ProviderService/CreateProvider', {
    provider: { name: 'ntfy', channel: 'CHANNEL_NTFY', url: push.url },
  });

  step('without Bark, an iPhone user is warned, and an admin can add it');
  await goTo(page, '/me?add=1');
  await choose('iPhone');
  await sees(page, 'No available channel rings on a muted iPhone');
  await page.getByRole('link', { name: 'Add the Bark provider' }).click();
  await field('Server URL').fill(push.url);
  await submit('Create provider', '/providers/bark');

  step('the phone selects the channel');
  await goTo(page, '/me?add=1');
  await page.getByLabel('Channel').selectOption({ label: 'Bark' });
  await choose('Android');
  await sees(page, 'Recommended: ntfy');
  await field('Topic').waitFor();
  await choose('iPhone');
  await field('Device key').fill(`${push.url}${KEY}/Body`);
  await look(page, 'phone-add');
  await press('Send code');
  const code = await push.take(({ device_key }) => device_key === KEY);
  await page.getByLabel('Verification code').fill(/code is (\d{6})/.exec(JSON.stringify(code))[1]);
  await press('Verify');

  step('the test is a critical alert, and silence leads to advice');
  await sees(page.getByRole('dialog'), 'turn on Critical Alerts');
  await press('Send test page');
  await sees(page, 'Lock the phone now');
  assert.equal((await push.take(({ level }) => level === 'critical')).device_key, KEY);
  await sees(page, 'Did the phone ring?');
  await look(page, 'phone-test');
  await press('No');
  await sees(page, 'will not wake you yet');
  await press('Close');
  await press(`Test muted: Bark ${KEY}`);
  await choose('Android');
  await sees(page, 'Do not count on Bark');
  await press('Close');

  step("a modem's form saves its nodes");
  const [{ node }] = (await callAs(page, 'ProviderService/GetProvider', { name: 'bark' })).soundings;
  await goTo(page, '/providers/new?type=modem');
  await field('Servers with a modem').fill(node);
  await submit('Create provider', '/providers/sms-modem');
  assert.deepEqual((await callAs(page, 'ProviderService/GetProvider', { name: 'sms-modem' })).provider.nodes, [node]);
  await page.getByLabel('Send to').fill('+15551230100');
  await press('Send test');
  await sees(page, 'set pager.programs');
  await look(page, 'provider-modem');
});
