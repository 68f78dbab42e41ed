// SPDX-License-Identifier: Apache-2.0
// `src/web/build.sh --serve` in front of a real server: logging in, reads, writes, the event stream and live reload.
import assert from 'node:assert/strict';
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import http from 'node:http';
import { fileURLToPath } from 'node:url';
import { freePort, look, sees, step, until, withServer } from './harness.mjs';

const root = fileURLToPath(new URL('../..', import.meta.url));

// The test edits a copy of the console's sources, which shares this checkout's packages.
function copyCheckout(copy) {
  fs.cpSync(`${root}/src/web`, `${copy}/src/web`, { recursive: true });
  fs.cpSync(`${root}/proto`, `${copy}/proto`, { recursive: true });
  for (const path of ['.build', 'deploy', 'src/proto']) fs.symlinkSync(`${root}/${path}`, `${copy}/${path}`);
  return `${copy}/src/web`;
}

async function statusOf(url, headers) {
  const request = http.request(`${url}/watchfire.v1.AccessService/WhoAmI`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', ...headers },
  });
  const [answer] = await once(request.end('{}'), 'response');
  return answer.resume().statusCode;
}

await withServer(async (server) => {
  const sources = copyCheckout(`${server.dir}/checkout`);
  const port = await freePort();
  const url = `http://127.0.0.1:${port}`;
  const edit = (file, change) =>
    fs.writeFileSync(`${sources}/${file}`, change(fs.readFileSync(`${sources}/${file}`, 'utf8')));

  step('without a server, the command says how to start one');
  const refused = spawnSync(`${sources}/build.sh`, ['--serve', '--server', url], { encoding: 'utf8' });
  assert.equal(refused.status, 1);
  assert.match(refused.stderr, /cannot reach .* deploy\/run\.sh/);

  const command = [`${sources}/build.sh`, '--serve', '--server', server.url, '--port', String(port)];
  const dev = spawn('setpriv', ['--pdeathsig', 'TERM', '--', ...command], { stdio: ['ignore', 'pipe', 'inherit'] });
  let output = '';
  dev.stdout.on('data', (data) => (output += data));
  await until('the address', () => output.includes(url));

  step('a login link works, and the console reads');
  await server.cli('ricardo', 'incident', 'declare', 'Git pushes time out');
  const page = await server.open('ricardo', '/incidents', { at: { url } });
  await sees(page, 'Git pushes time out');
  assert.equal(new URL(page.url()).origin, url);

  step('an event shows without a reload');
  await page.evaluate(() => (window.sameDocument = true));
  await server.cli('ricardo', 'incident', 'declare', 'Builds are slow');
  await sees(page, 'Builds are slow');

  step('an edited component and an edited stylesheet show without a reload');
  edit('screens/Incidents.svelte', (text) => text.replace('</main>', '<p>Edited just now</p></main>'));
  await sees(page, 'Edited just now');
  edit('style/watchfire.css', (text) => `${text}\nmain { --edited: yes; }\n`);
  await page.waitForFunction(() => getComputedStyle(document.querySelector('main')).getPropertyValue('--edited'));
  assert.ok(await page.evaluate(() => window.sameDocument));
  await look(page, 'live-reload');

  step('a write reaches the server');
  await page.goto('/teams/new');
  await page.getByLabel('Name', { exact: true }).fill('Storage');
  await page.getByRole('button', { name: /^Create/ }).click();
  await until('the team', async () => (await server.cli('ricardo', 'team', 'list')).includes('storage'));

  step("the server's own pages pass through");
  await page.goto('/docs');
  await page.waitForURL(`${url}/docs/README.md`);
  assert.equal(await page.locator('script[src*=vite]').count(), 0);

  step('the server still refuses other origins and hosts');
  const cookie = (await page.context().cookies()).map(({ name, value }) => `${name}=${value}`).join('; ');
  assert.equal(await statusOf(url, { cookie, origin: url }), 200);
  assert.equal(await statusOf(url, { cookie, origin: 'http://127.0.0.1:1' }), 403);
  assert.equal(await statusOf(url, { cookie }), 403);
  assert.ok(
    [403, 421].includes(await statusOf(url, { cookie, host: 'other.example', origin: 'http://other.example' })),
  );

  step('Ctrl-C removes its files');
  const folder = fs.readlinkSync(`/proc/${dev.pid}/cwd`);
  dev.kill('SIGINT');
  await once(dev, 'exit');
  assert.ok(!fs.existsSync(folder));
});
