// SPDX-License-Identifier: Apache-2.0
// An admin grows a `serve` cluster, replaces servers, changes settings and rotates both keys, all by clicking.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { freePort, look, receiver, sees, step, until, withServer } from './harness.mjs';

const FLAGS = ['--set', 'checks.interval_seconds=2'];

await withServer(
  async (cluster) => {
    const [first] = cluster.nodes;
    let page = await cluster.login({ permissions: ['clipboard-read', 'clipboard-write'] });
    const region = (name) => page.getByRole('region', { name, exact: true });
    const dialog = () => page.getByRole('dialog');
    const click = (name, scope = page) => scope.getByRole('button', { name, exact: true }).first().click();
    const open = (name) => page.getByRole('link', { name, exact: true }).first().click();
    const tile = (title, text) => sees(page.locator('dl > div', { hasText: title }), text);
    const call = (method) => cluster.call('ricardo', method);
    const roles = async () => {
      const { members } = await call('ClusterService/GetClusterStatus');
      return members.map(({ name, role }) => `${name} ${role.split('_').at(-1)}`).sort();
    };

    async function copyToken() {
      await click('Copy');
      await sees(page, 'Copied');
      return /^watchfired serve --join (\S+)$/.exec(await page.evaluate(() => navigator.clipboard.readText()))[1];
    }

    async function invite(fields) {
      for (const [label, text] of Object.entries(fields)) await dialog().getByLabel(label, { exact: true }).fill(text);
      await click('Create join command');
      await dialog().waitFor({ state: 'detached' });
    }

    async function add(regionName) {
      const port = await freePort();
      await click('Add a server');
      await invite({ Region: regionName, Address: `127.0.0.1:${port}` });
      const node = await cluster.join(`${regionName}-1`, port, await copyToken(), ...FLAGS);
      await sees(page, `${node.name} has joined`);
      return node;
    }

    step('a single server says what it lacks');
    await page.goto('/cluster');
    await tile('Servers up', '1 of 1');
    await tile('Quorum survives', 'It depends on fra');
    await tile('Paging', 'At risk');
    await click('Details', region('Setup warnings'));
    await sees(region('Setup warnings'), 'Next step:');

    step('the only voter cannot be removed, for the reason that the leader gives');
    const { objects } = await cluster.call('ricardo', 'ActionService/GetAllowedActions', {
      objects: ['server/fra-1'],
      actions: ['remove'],
    });
    assert.equal(objects[0].actions[0].refusalReason, 'IS_LEADER');
    await assert.rejects(
      cluster.call('ricardo', 'ClusterService/RemoveMember', { name: 'fra-1', allowFewerVoters: true }),
      /IS_LEADER|transfer leadership/,
    );
    await click('Details of fra-1');
    await page.getByRole('button', { name: 'Remove fra-1' }).waitFor({ state: 'detached' });
    await click('Details of fra-1');

    step('the terms are explained, also without a mouse');
    const meaning = page.getByText('More than half of the voters');
    assert.ok(await meaning.isHidden());
    await page.getByText('What do quorum, voter').press('Enter');
    await meaning.waitFor();
    await look(page, 'cluster-terms');

    step('a refused invitation says why, and a cancelled token does not join');
    await click('Add a server');
    await dialog().getByLabel('Region').fill('gru');
    await dialog().getByLabel('Address').fill('0.0.0.0');
    await click('Create join command');
    await sees(dialog(), 'must name a single host');
    await dialog().getByText('What do standby, autopilot').click();
    await sees(dialog(), 'automatic choice of voters');
    await look(page, 'cluster-add');
    const unusedPort = await freePort();
    await invite({ Address: `127.0.0.1:${unusedPort}` });
    const cancelled = await copyToken();
    await look(page, 'cluster-invitation');
    assert.ok(!(await page.evaluate(() => JSON.stringify(localStorage))).includes(cancelled));
    await click('Cancel invitation');
    await region('Add gru-1').waitFor({ state: 'detached' });
    const refused = await cluster.join('gru-1', unusedPort, cancelled);
    await until('the refused server to exit', () => refused.process.exitCode === 67);
    refused.process = undefined;

    step('two servers join, and test each other');
    const iad = await add('iad'),
      syd = await add('syd');
    await click('Dismiss');
    await tile('Quorum survives', 'Yes');
    await click('Run checks');
    await until(
      'all test alerts',
      async () => (await region('Servers').getByText('from 2 of 2 servers').count()) === 3,
    );
    await click('Details of iad-1');
    await sees(region('Servers'), 'Seen from syd-1');
    await look(page, 'cluster-three');

    step('a server gets a second address, and the next invitation asks for one');
    await click('Add second address');
    await dialog().getByLabel('Second address').fill('localhost');
    await look(page, 'cluster-second-address');
    await dialog().getByLabel('Second address').fill(`localhost:${iad.port}`);
    await click('Save');
    await sees(region('Servers'), `Second: localhost:${iad.port}`);
    await look(page, 'cluster-second-address-set');
    await click('Add a server');
    await dialog().getByLabel('Second address (optional)').fill('0.0.0.0');
    await look(page, 'cluster-add-second-address');
    await dialog().getByLabel('Region').fill('gru');
    await dialog().getByLabel('Address', { exact: true }).fill(`127.0.0.1:${unusedPort}`);
    await click('Create join command');
    await sees(dialog(), 'second address must be');
    await click('Cancel', dialog());
    await click('Change second address');
    await dialog().getByLabel('Second address').fill('');
    await click('Save');
    await region('Servers').getByText('Second:').waitFor({ state: 'detached' });
    await click('Details of iad-1');

    step('a lost server is replaced from its finding, across a reload');
    await cluster.kill(syd);
    const lost = region('Servers').getByRole('row', { name: /syd-1/ });
    await sees(lost, /Down|Disconnected/);
    assert.doesNotMatch(await lost.innerText(), /Accepted|Reachable/);
    assert.equal(await page.getByText('Checks pass').count(), 0);
    const { servers } = await call('DoctorService/GetServerChecks');
    assert.equal(servers.find(({ name }) => name === 'syd-1').testAlert.passed, undefined);
    await look(page, 'cluster-stopped');
    await tile('Quorum survives', 'It depends on fra and iad');
    await until('its address to be free', () =>
      cluster.cli('ricardo', 'cluster', 'invite', `unused@syd=127.0.0.1:${syd.port}`, '--ttl', '1s'),
    );
    await click('Replace syd-1', region('Setup warnings'));
    await look(page, 'cluster-replace');
    await invite({});
    await page.reload();
    await click('Create a new command');
    await cluster.join('syd-2', syd.port, await copyToken(), ...FLAGS);
    await sees(page, 'syd-1 was removed');
    assert.deepEqual(await roles(), ['fra-1 VOTER', 'iad-1 VOTER', 'syd-2 VOTER']);

    step('the leader, which also serves the page, is replaced after a confirmation');
    if ((await call('ClusterService/GetClusterStatus')).leader !== 'fra-1')
      await cluster.cli('ricardo', 'cluster', 'transfer', 'fra-1');
    const port = await freePort();
    await click('Replace fra-1', region('Servers'));
    await invite({ Address: `127.0.0.1:${port}` });
    await cluster.join('fra-2', port, await copyToken(), ...FLAGS);
    await sees(region('Replace fra-1 with fra-2'), 'fra-1 serves this page');
    await look(page, 'cluster-confirm');
    assert.ok((await roles()).includes('fra-1 VOTER'));
    await click('Finish the replacement');
    await sees(page, /fra-1 was removed|fra-1 no longer responds/);
    await until('fra-1 to exit', () => first.process.exitCode === 79);
    first.process = undefined;
    assert.deepEqual(await roles(), ['fra-2 VOTER', 'iad-1 VOTER', 'syd-2 VOTER']);
    await page.close();
    page = await cluster.open('ricardo', '/cluster/settings', { at: iad });

    step('settings are saved, and secrets stay out of the browser’s storage');
    const monitor = await receiver(),
      heartbeat = `${monitor.url}ping-secret`;
    await page.getByLabel('Log level').selectOption('warn');
    await page.getByLabel('Public URL', { exact: true }).fill('https://page.example.org');
    await page.getByLabel('External heartbeat URL').fill(heartbeat);
    await page.getByLabel('Bucket and prefix').fill('s3://backups/watchfire');
    await page.getByLabel('Endpoint').fill(monitor.url.slice(0, -1));
    await page.getByLabel('Access key ID').fill('test-key');
    await page.getByLabel('Secret access key').fill('s3-secret');
    await click('Save settings');
    await sees(page, /^Saved$/);
    await sees(region('In effect'), 'https://page.example.org');
    const { settings } = await call('SettingsService/GetSettings');
    assert.deepEqual([settings.logLevel, settings.heartbeatUrl, settings.hasS3Secret], ['warn', heartbeat, true]);
    await page.getByLabel('Remove the stored URL').check();
    assert.doesNotMatch(await page.evaluate(() => JSON.stringify(localStorage)), /ping-secret|s3-secret/);
    await click('Save settings');
    await sees(dialog(), 'The external heartbeat will stop');
    await click('Save anyway');
    await until(
      'the heartbeat to be removed',
      async () => !(await call('SettingsService/GetSettings')).settings.hasHeartbeatUrl,
    );

    step('a value in a server’s file is shown as an override');
    fs.appendFileSync(`${cluster.dir}/iad-1/watchfired.yaml`, 'log: {level: error}\n');
    iad.process.kill('SIGHUP');
    await sees(page, 'iad-1 overrides log.level');
    await look(page, 'cluster-settings');

    step('the encryption key is rotated');
    await open('Keys and CA');
    await sees(page, 'The key has never been rotated');
    await click('Rotate key');
    await click('Rotate key', dialog());
    await sees(page, 'Rotation 1 finished');
    await sees(page.getByRole('list', { name: 'Secrets to change' }), 'S3 secret access key');

    step('the CA is rotated');
    async function bundle() {
      const [file] = await Promise.all([page.waitForEvent('download'), click('Download trust bundle')]);
      return fs.readFileSync(await file.path(), 'utf8').match(/-----BEGIN[^]*?END CERTIFICATE-----/g);
    }
    const [oldCa] = await bundle();
    await click('Add a new CA');
    await click('Add CA');
    await sees(page, 'Both CAs are trusted');
    const both = await bundle();
    assert.equal(both.length, 2);
    await look(page, 'cluster-keys');
    await click('Drop the old CA');
    await dialog().getByRole('checkbox').check();
    await look(page, 'cluster-drop');
    await click('Drop CA');
    await page.getByRole('button', { name: 'Add a new CA' }).waitFor();
    assert.deepEqual(
      await bundle(),
      both.filter((ca) => ca !== oldCa),
    );

    step('a voter is removed only after the admin accepts two voters');
    await open('Overview');
    await click('Details of syd-2');
    await click('Remove syd-2');
    await dialog().getByLabel('Leave only 2 voters').check();
    await look(page, 'cluster-remove');
    await click('Remove server');
    await sees(page, 'syd-2 was removed');

    step('the screen works without a quorum');
    await cluster.kill(cluster.nodes.find(({ name }) => name === 'fra-2'));
    await tile('Paging', 'Degraded');
    await page.reload();
    await tile('Servers up', '1 of 2');
    await sees(page, /as seen by iad-1. Checked/);
    await sees(region('Setup warnings'), /no quorum/);
    await click('Details', region('Setup warnings'));
    assert.equal(await page.getByRole('button', { name: /^Replace/ }).count(), 0);
    await look(page, 'cluster-degraded');
  },
  '--name',
  'fra-1',
  '--region',
  'fra',
  ...FLAGS,
);
