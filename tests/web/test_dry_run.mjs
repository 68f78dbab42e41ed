// SPDX-License-Identifier: Apache-2.0
// Forms and delete dialogs show the server's dry run. Saving asks only about a warning, and works without the dry run.
import assert from 'node:assert/strict';
import { formSteps } from './forms.mjs';
import { goTo, look, receiver, sees, step, withServer } from './harness.mjs';

await withServer(async (server) => {
  const call = (method, request) => server.call('ricardo', method, request);
  const phones = await receiver();
  await server.apply({
    providers: [{ name: 'phones', channel: 'webhook', url: phones.url }],
    policies: [{ name: 'ops', steps: [{ users: ['ricardo'] }] }],
    services: [{ name: 'shop', display_name: 'Shop', policy: 'ops' }],
  });
  await call('ProviderService/SetProviderSecret', { name: 'phones', secret: 'the-first-signing-key' });
  const { contact } = await call('ContactService/CreateContact', {
    contact: { channel: 'CHANNEL_WEBHOOK', address: 'r' },
  });
  await call('ContactService/VerifyContact', {
    contactId: contact.id,
    code: /\b\d{6}\b/.exec((await phones.take('code')).title)[0],
  });
  const page = await server.login(),
    { field, press, confirm, submit } = formSteps(page);
  const provider = async () => (await call('ProviderService/GetProvider', { name: 'phones' })).provider;
  const enable = () => call('ProviderService/UpdateProvider', { provider: { name: 'phones' }, updateMask: 'disabled' });
  const NOBODY = /Shop.* will reach nobody/;

  async function edit() {
    await goTo(page, '/providers');
    await goTo(page, '/providers/phones/edit');
  }
  async function disable() {
    await edit();
    await field('Enabled').uncheck();
  }

  step('a new URL that comes with its secret loses nothing, so nothing is asked');
  await edit();
  await page.getByLabel(/URL/).fill(`${phones.url}new`);
  await page.locator('[type=password]').fill('the-second-signing-key');
  await submit('Save provider', '/providers/phones');

  step('a warning is shown while editing, and Cancel saves nothing');
  await disable();
  await sees(page.getByRole('region', { name: 'What this changes' }), NOBODY);
  await look(page, 'dry-run-editor');
  await press('Save provider');
  await sees(page.getByRole('dialog'), NOBODY);
  await look(page, 'dry-run-question');
  await confirm('Cancel');
  await press('Save provider');
  await sees(page.getByRole('dialog'), NOBODY);
  assert.ok(!(await provider()).disabled);
  await submit('Save anyway', '/providers/phones');
  assert.ok((await provider()).disabled);
  await enable();

  step('a failed dry run does not block the save');
  await page.route('**/PreviewChanges', (route) => route.abort());
  await disable();
  await sees(page, 'could not be checked');
  await submit('Save provider', '/providers/phones');
  assert.ok((await provider()).disabled);
  await page.unroute('**/PreviewChanges');
  await enable();

  step('a delete dialog shows the warnings, and does not ask twice');
  await edit();
  await press('Delete');
  await sees(page.getByRole('dialog'), NOBODY);
  await look(page, 'dry-run-delete');
  await submit('Delete provider', '/providers');
});
