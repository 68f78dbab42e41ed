// SPDX-License-Identifier: Apache-2.0
// Steps that the tests of joining and leaving share.
import assert from 'node:assert/strict';

export const button = (page, name) => page.getByRole('button', { name, exact: true });

// Presses a dialog's button, and waits until the dialog has accepted it.
export async function submit(page, name) {
  const target = button(page.getByRole('dialog'), name);
  const dialog = await page.getByRole('dialog').elementHandle();
  await target.click();
  await dialog.waitForElementState('hidden');
}

// Calls the API in the page's session, so that what it creates depends on that session.
export async function callAs(page, method, data = {}) {
  const response = await page.request.post(`/watchfire.v1.${method}`, {
    data,
    headers: { origin: new URL(page.url()).origin },
  });
  assert.ok(response.ok(), `${method}: ${await response.text()}`);
  return response.json();
}

export async function followLink(page, url) {
  await page.goto(url);
  await page.getByRole('button', { name: 'Log in as' }).click();
  await page.getByRole('navigation').first().waitFor();
  return page;
}

export async function addWebhookContact(page, hook, address) {
  await button(page, 'Add contact method').click();
  await page.getByLabel('Channel').selectOption({ label: 'Webhook' });
  await page.getByRole('dialog').getByRole('textbox').fill(address);
  await button(page, 'Send code').click();
  await page.getByLabel('Verification code').fill(/code is (\d{6})/.exec(JSON.stringify(await hook.take('code')))[1]);
  await submit(page, 'Verify');
}

export async function manage(page, person, action) {
  await page.getByLabel(`Actions for ${person}`).click();
  await button(page, action).click();
}
