// SPDX-License-Identifier: Apache-2.0
// An admin sets up the Microsoft Teams bot in the console, and is then paged there. The CLI agrees with the console.
import assert from 'node:assert/strict';
import { spawn, spawnSync } from 'node:child_process';
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { formSteps } from './forms.mjs';
import { freePort, goTo, look, sees, step, until, withServer } from './harness.mjs';

const folder = fs.mkdtempSync(`${tmpdir()}/wf-teams-`);
process.on('exit', () => fs.rmSync(folder, { recursive: true }));
const tenant = spawn('/usr/bin/python3', ['-B', '-m', 'harness.teams_process', folder], {
  cwd: fileURLToPath(new URL('..', import.meta.url)),
  stdio: ['pipe', 'pipe', 'inherit'],
});
const lines = createInterface({ input: tenant.stdout })[Symbol.asyncIterator]();
const answer = async () => JSON.parse((await lines.next()).value);
const bot = await answer();

// Fails if the bot has broken a rule of Teams.
async function inTeams(request) {
  tenant.stdin.write(`${JSON.stringify(request)}\n`);
  const { result, problems } = await answer();
  assert.deepEqual(problems, []);
  return result;
}

// Python's zipfile checks the archive's structure and checksums.
function fileIn(archive, name) {
  const script = 'import sys, zipfile; sys.stdout.buffer.write(zipfile.ZipFile(sys.argv[1]).read(sys.argv[2]))';
  const { status, stdout, stderr } = spawnSync('/usr/bin/python3', ['-c', script, archive, name]);
  assert.equal(status, 0, String(stderr));
  return stdout;
}
const pngSize = (png) => [png.readUInt32BE(16), png.readUInt32BE(20)];

const address = `127.0.0.1:${await freePort()}`;
await withServer(
  async (server) => {
    const cli = (...words) => server.cli('ricardo', ...words);
    const findings = async () => (await server.call('ricardo', 'DoctorService/Diagnose')).findings;
    const finding = async (wanted) => (await findings()).find(({ code }) => code === wanted)?.description;
    await cli('user', 'email', 'ricardo', 'ricardo@example.org');
    const ricardo = await inTeams({ user: 'Ricardo', email: 'ricardo@example.org' });
    const page = await server.login();
    const { field, press, submit, errorAt } = formSteps(page);

    step('the form asks for three values, and explains a wrong ID');
    await goTo(page, '/providers/new?type=teams-bot');
    await sees(page, 'Developer Portal for Teams');
    await look(page, 'teams-bot-new');
    await page.getByText('Advanced', { exact: true }).click();
    await field('Server URL').fill(bot.url);
    await field('Tenant ID').fill('acme.onmicrosoft.com');
    await field('Client ID').fill(bot.client);
    await field('Client secret').fill('the ID of the secret');
    await press('Create provider');
    await errorAt('Tenant ID', /./);
    await field('Tenant ID').fill(bot.tenant);
    await submit('Create provider', /\/providers\/(?!new)/);
    const name = new URL(page.url()).pathname.split('/')[2];

    step('the checks say what is missing');
    await sees(page, 'enter its value, not its ID');
    for (const text of ['has not reached Watchfire', 'The app is in no team', 'Nobody is matched', '5 missing'])
      await sees(page, text);
    await look(page, 'teams-bot-missing');
    await field('Client secret').fill(bot.secret);
    await press('Save provider');
    await sees(page, 'Microsoft accepts the credentials');
    assert.match(await finding('TEAMS_BOT_INCOMPLETE'), /has not reached Watchfire/);

    step('the console and the CLI give the same app package');
    const [download] = await Promise.all([page.waitForEvent('download'), press('Download app package')]);
    const [downloaded, written] = [await download.path(), `${server.dir}/app.zip`];
    await cli('provider', 'teams-package', name, written);
    assert.deepEqual(fs.readFileSync(downloaded), fs.readFileSync(written));
    await assert.rejects(cli('provider', 'teams-package', name, written), /--force/);
    const { bots, icons } = JSON.parse(fileIn(written, 'manifest.json'));
    assert.equal(bots[0].botId, bot.client);
    assert.equal(bots[0].commandLists[0].commands.length, 12);
    assert.deepEqual(pngSize(fileIn(written, icons.color)), [192, 192]);
    assert.deepEqual(pngSize(fileIn(written, icons.outline)), [32, 32]);

    step('after the installation, the team and its members appear');
    const endpoint = await page.locator('.copy code').innerText();
    assert.equal(endpoint, `http://${address}/chat/teams/${name}`);
    await inTeams({ install: endpoint });
    for (const text of ['Microsoft has reached Watchfire', 'The app is in 1 team', '1 person is matched'])
      await sees(page, text);

    step('the form suggests channels, and a mistyped channel is named');
    await page.locator('datalist option[value="Acme/pages"]').waitFor({ state: 'attached' });
    await field('Channel for all alerts').fill('Acme/pagse');
    await press('Save provider');
    await sees(page, 'The bot knows no channel Acme/pagse');
    assert.match(await cli('provider', 'setup', name), /^MISSING +The bot knows no channel Acme\/pagse$/m);
    await field('Channel for all alerts').fill('Acme/pages');
    await field('Secret expires on').fill(new Date(Date.now() + 3 * 86_400_000).toISOString().slice(0, 10));
    await press('Save provider');
    await sees(page, 'All pass');
    await sees(page, 'Microsoft accepts the credentials');
    await look(page, 'teams-bot-ready');
    assert.equal(await finding('TEAMS_BOT_INCOMPLETE'), undefined);
    assert.match(await finding('PROVIDER_SECRET_EXPIRING'), /secret expires on 20/);
    await press('Send test');
    await sees(page, 'accepted the test message');
    assert.match((await inTeams({ messages: '#pages' })).join(), /test/i);
    console.log(await cli('provider', 'setup', name));

    step('a matched person turns on pages, and gets a test');
    await goTo(page, '/me');
    await sees(page, 'Page me in Teams too');
    await press('Page me in Teams too');
    await page.getByRole('button', { name: /^Test: Teams/ }).click();
    await until('the test', async () => (await inTeams({ messages: ricardo })).some((text) => /test/i.test(text)));
    await look(page, 'teams-bot-contact');

    step('an exported provider can be changed and applied, and keeps its secret');
    const exported = await cli('export');
    assert.ok(exported.includes(bot.tenant) && !exported.includes(bot.secret));
    fs.writeFileSync(`${server.dir}/all.yaml`, exported.replace(/(secret_expires_on: \W?)\d{4}/, '$12099'));
    await cli('apply', `${server.dir}/all.yaml`, '-y');
    assert.equal(await finding('PROVIDER_SECRET_EXPIRING'), undefined);
    await until('all checks to pass', async () => !(await cli('provider', 'setup', name)).includes('MISSING'));

    step('other providers have no package');
    await cli('provider', 'create', 'hook', 'webhook', '--url', bot.url, '--unprobed');
    await assert.rejects(cli('provider', 'setup', 'hook'), /no Microsoft Teams bot/);
  },
  '--set',
  `pager.provider_ca=${bot.ca}`,
  '--set',
  'pager.provider_probe_seconds=2',
  '--http-listen',
  address,
  '--public-url',
  `http://${address}`,
);
