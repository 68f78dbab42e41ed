// SPDX-License-Identifier: Apache-2.0
// A browser with no certificate exceptions opens the login link of `watchfired serve`, a page's link and the status page.
import assert from 'node:assert/strict';
import { execFile, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import http from 'node:http';
import { tmpdir } from 'node:os';
import { json } from 'node:stream/consumers';
import { promisify } from 'node:util';
import { freePort, require, sees, step, until } from './harness.mjs';

const build = process.env.WF_BUILD;
const dir = fs.mkdtempSync(`${tmpdir()}/wf-web-`);
const cli = async (...words) =>
  (await promisify(execFile)(`${build}/watchfire`, ['--config', `${dir}/admin/config.yaml`, ...words])).stdout.trim();

const messages = [];
const receiver = http
  .createServer(async (request, response) => {
    messages.push(await json(request));
    response.end();
  })
  .listen(0, '127.0.0.1');
const message = (kind) => until(`a message of kind ${kind}`, () => messages.find((m) => m.kind === kind));

const browser = await require('playwright-core').chromium.launch({
  executablePath:
    process.env.WF_CHROMIUM ?? execFileSync('sh', ['-c', 'command -v chromium'], { encoding: 'utf8' }).trim(),
  args: ['--disable-gpu', '--no-proxy-server'],
});
let output = '';
const server = spawn(
  'setpriv',
  [
    '--pdeathsig',
    'KILL',
    '--',
    `${build}/watchfired`,
    'serve',
    '--dir',
    dir,
    '--listen',
    `127.0.0.1:${await freePort()}`,
  ],
  { stdio: ['ignore', 'pipe', 'inherit'] },
);
server.stdout.on('data', (data) => {
  output += data;
});
const printed = (pattern) => until(`${pattern} in the output`, () => output.match(pattern)[0]);

try {
  step('the printed link logs in');
  const page = await browser.newPage();
  await page.goto(await printed(/http:\S+\/login\/link\/\S+/));
  await page.getByRole('button', { name: 'Log in as' }).click();
  await page.getByRole('navigation').first().waitFor();

  step('the console shows a new alert without a reload');
  await cli('provider', 'create', 'hook', 'webhook', '--url', `http://127.0.0.1:${receiver.address().port}/`);
  const contact = await cli('contact', 'add', 'webhook', 'phone', '-q');
  await cli('contact', 'verify', contact, (await message('code')).text.match(/\d{6}/)[0]);
  await cli('policy', 'create', 'me', '--step', 'admin 5m');
  await cli('service', 'create', 'shop', '--policy', 'me');
  const alert = await cli('alert', 'trigger', 'shop', 'My first page', '-q');
  await sees(page, 'My first page');

  step('the link in the page acknowledges without a login');
  const visitor = await browser.newPage();
  await visitor.goto((await message('alert')).link);
  await visitor.getByRole('button', { name: 'Acknowledge' }).click();
  await sees(visitor, 'You acknowledged');
  assert.match(await cli('alert', 'show', alert, '--json'), /ACKNOWLEDGED/);

  step('a test alert ends when it is acknowledged');
  const test = await cli('alert', 'trigger', 'shop', 'Only a test', '--test', '-q');
  await cli('alert', 'ack', test);
  await until('the end of the test', async () => /STATE_RESOLVED/.test(await cli('alert', 'show', test, '--json')));

  step('the admin has no other way to log in, and is warned before logging out');
  await page.goto(new URL('/me', page.url()).href);
  await page.getByRole('main').getByRole('button', { name: 'Log out', exact: true }).click();
  await sees(page, 'You may not be able to log in again');
  await page.getByRole('button', { name: 'Log out anyway' }).click();
  await page.waitForURL(/\/login/);

  step('the status page opens at the printed address');
  await cli('site', 'create', 'status', 'https://status.example', '--display', 'Shop status');
  const preview = await printed(/http:\/\/status\S+/);
  await until('the status page', async () => (await visitor.goto(preview)).ok());
  await sees(visitor, 'Shop status');
} finally {
  await browser.close();
  if (server.kill('SIGKILL')) await once(server, 'exit');
  receiver.close();
  fs.rmSync(dir, { recursive: true });
}
