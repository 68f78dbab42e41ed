// SPDX-License-Identifier: Apache-2.0
// A viewer opens every registered screen and presses every button. No form can be submitted, and no write is sent.
import assert from 'node:assert/strict';
import { receiver, step, takesRequestId, visitor, withServer } from './harness.mjs';
import { examplePaths } from './routes.mjs';
import { populate } from './setups.mjs';

const OWN_ACCOUNT = ['/me', '/welcome', '/login/cli'];

// Runs in the page. Returns the write controls that appear before or after pressing each button.
async function pressEverything() {
  const found = new Set();
  const scan = () => {
    for (const control of document.querySelectorAll(
      'form button:enabled:not([type=button]), button.go:enabled, textarea:read-write, a[href*="/new"], .problem',
    ))
      found.add(control.textContent.trim() || control.outerHTML);
  };
  scan();
  for (const button of document.querySelectorAll('main :is(button, [type=checkbox]):enabled')) {
    button.click();
    await new Promise((done) => setTimeout(done));
    await import(document.querySelector('script[type=module]').src); // as long as a dialog's cached code takes
    await new Promise((done) => setTimeout(done));
    scan();
    document.querySelector('dialog')?.close();
  }
  return [...found].filter((label) => !/^(Copy|Copied|Not allowed: select)/.test(label));
}

await withServer(async (server) => {
  await server.addUser('blake', 'commander');
  await server.addUser('chris', 'responder');
  const names = await populate(server, (await receiver()).url);
  await server.cli('ricardo', 'user', 'set', 'blake', 'viewer'); // still owns resources, and has been paged
  const page = await server.open('blake', '/'),
    visit = visitor(page),
    found = [];
  page.on('request', (request) => {
    const method = request.url().split('/watchfire.v1.')[1];
    if (method && takesRequestId(method) && !method.startsWith('SessionService/Renew'))
      found.push(`${page.url()} sent ${method}`);
  });

  step('no screen offers or sends a change');
  for (const path of [...examplePaths({ ...names, '/people': 'chris' }), '/i/2'].filter(
    (screen) => !OWN_ACCOUNT.includes(screen),
  )) {
    await visit(path);
    found.push(...(await page.evaluate(pressEverything)).map((control) => `${path}: ${control}`));
  }
  assert.deepEqual(found, []);

  step('the same check finds the controls of an admin');
  const admin = await server.login();
  await visitor(admin)('/incidents');
  await admin.getByRole('button', { name: 'Declare incident' }).click(); // loads the form
  await admin.getByRole('dialog').getByRole('button', { name: 'Cancel' }).click();
  assert.ok((await admin.evaluate(pressEverything)).includes('Declare'));

  step('the server refuses a write with the session of a viewer');
  const answer = await page.evaluate(async () =>
    (
      await fetch('/watchfire.v1.AlertService/ResolveAlert', {
        method: 'POST',
        headers: { 'content-type': 'application/json' },
        body: JSON.stringify({ requestId: crypto.randomUUID(), alertId: 'ALT-1' }),
      })
    ).json(),
  );
  assert.equal(answer.code, 'permission_denied');
  assert.match(answer.message, /responder/i);
});
