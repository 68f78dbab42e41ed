// SPDX-License-Identifier: Apache-2.0
// The setup checklist does not call a provider done while it fails, and shows the vendor's reason.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import http from 'node:http';
import net from 'node:net';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import { goTo, look, receiver, sees, step, until, withServer } from './harness.mjs';
import { addWebhookContact, button } from './people.mjs';

// A mail service that accepts the connection, and so passes the health check, but refuses the sender.
const mail = net.createServer((socket) => {
  socket.write('220 ready\r\n');
  createInterface({ input: socket, crlfDelay: Infinity })
    .on('error', () => socket.destroy())
    .on('line', (line) => socket.write(line.startsWith('MAIL') ? '554 The sender is not verified\r\n' : '250 ok\r\n'));
});
await once(mail.listen(0, '127.0.0.1').unref(), 'listening');

// A webhook that refuses every message.
const refusing = http.createServer(async (request, response) =>
  response.writeHead((await text(request)) ? 400 : 200).end(),
);
await once(refusing.listen(0, '127.0.0.1').unref(), 'listening');

// A protobuf field of at most 127 bytes.
const field = (number, value) => Buffer.concat([Buffer.from([number * 8 + 2, value.length]), Buffer.from(value)]);

await withServer(async (server) => {
  const call = (method, request) => server.call('ricardo', method, request);
  const url = `smtp://127.0.0.1:${mail.address().port}`;
  await call('ProviderService/CreateProvider', {
    provider: { name: 'mail', channel: 'CHANNEL_EMAIL', url, sender: 'pager@example.org', noTls: true },
  });
  await call('AccountService/InviteUser', {
    name: 'noor',
    role: 'ROLE_RESPONDER',
    email: 'noor@example.org',
    sendEmail: true,
  });
  await until(
    'the refusal',
    async () => (await call('ProviderService/GetProvider', { name: 'mail' })).condition.failing,
  );

  step('the email task needs attention, and leads to the provider');
  const page = await server.login();
  await goTo(page, '/setup?task=email');
  const task = page.locator('details.task', { hasText: 'Add an email provider' });
  assert.match(await task.innerText(), /Needs attention[^]*The sender is not verified/);
  await look(page, 'setup-email-failing');

  step('so does the task that chose it as the first provider');
  const first = page.locator('details.task', { hasText: 'Choose how pages are sent' });
  assert.match(await first.innerText(), /Needs attention/);

  await task.getByRole('link', { name: 'Edit provider' }).click();
  await sees(page, 'Test this provider');

  step('a login address needs a whole domain');
  await goTo(page, '/setup');
  await page.getByLabel('Full name').fill('Dana Novak');
  await page.getByLabel('Email address').fill('dana@example');
  await button(page, 'Save and continue').click();
  await sees(page, 'Enter the whole address');
  await look(page, 'setup-identity-typo');

  step('Welcome and Profile say that a test page has failed, and do not ask whether it arrived');
  const hook = await receiver();
  const provider = { name: 'hook', channel: 'CHANNEL_WEBHOOK' };
  await call('ProviderService/CreateProvider', { provider: { ...provider, url: hook.url } });
  await goTo(page, '/welcome');
  await addWebhookContact(page, hook, 'pager');
  const sendTo = async (url) => {
    await call('ProviderService/UpdateProvider', { provider: { ...provider, url } });
    await button(page, 'Send me a test page').click();
  };
  await sendTo(`http://127.0.0.1:${refusing.address().port}/`);
  await sees(page, 'The test page has failed');
  assert.doesNotMatch(await page.getByRole('main').innerText(), /on its way|It arrived/);
  await look(page, 'welcome-failed');
  await sendTo(hook.url);
  await hook.take('test');
  await sees(page, 'It arrived: finish');
  assert.equal(await page.getByText('The test page has failed').count(), 0);
  await look(page, 'welcome-sent');
  await goTo(page, '/me');
  await page.getByRole('heading', { name: 'Profile', exact: true }).waitFor();
  await sendTo(`http://127.0.0.1:${refusing.address().port}/`);
  await sees(page, 'The test page has failed');
  await look(page, 'profile-test-failed');

  step("a server's name at the start of a problem keeps its spelling");
  await server.cli('ricardo', 'settings', 'set', '--public-url', server.url);
  // The doctor's answer is a mock, because a real DNS failure would need a query to an outside resolver.
  const problem = 'vm cannot resolve the hostname of https://pager.example.org: not found';
  const finding = Buffer.concat([field(4, problem), field(8, 'DNS_FAILING')]);
  await page.route('**/*.DoctorService/Diagnose', (route) =>
    route.fulfill({ contentType: 'application/proto', body: field(1, finding) }),
  );
  await page.goto('/setup?task=url');
  await sees(page, /^vm cannot resolve/);
  await look(page, 'setup-url-failing');
});
