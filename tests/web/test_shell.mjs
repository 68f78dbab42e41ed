// SPDX-License-Identifier: Apache-2.0
// What all screens share: a small first load, live data, and the truth about the connection.
import assert from 'node:assert/strict';
import { DESK, look, sees, step, withCluster } from './harness.mjs';

await withCluster(async (cluster) => {
  step('an event shows without a reload');
  const page = await cluster.open('blake', '/');
  await sees(page, 'Live from fra');
  await sees(page, 'There is no schedule yet');
  await look(page, 'now-empty');
  await cluster.cli('ricardo', 'incident', 'declare', 'Git pushes time out');
  await sees(page, 'Git pushes time out');

  step('the first load has at most 80 kB, and can be installed');
  const devtools = await page.context().newCDPSession(page);
  await cluster.cli('ricardo', 'schedule', 'create', 'runtime', '--user', 'chris', '--zone', 'UTC', '--every', 'day', '--since', '2024-01-01T00:00');
  await cluster.cli('ricardo', 'policy', 'create', 'platform', '--step', 'chris 1h');
  await cluster.cli('ricardo', 'service', 'create', 'router', '--policy', 'platform');
  await cluster.call('ricardo', 'AlertService/TriggerAlert', { service: 'router', signal: { summary: 'Requests fail' } });
  await cluster.cli('ricardo', 'provider', 'create', 'browsers', 'web-push', '--sender', 'ops@example.org');
  const title = 'Git pushes time out';
  for (const [path, text] of [['/alerts', 'Requests fail'], ['/alerts/1', 'Ledger'], ['/oncall', 'On call now'], ['/oncall/runtime', 'Quality'],
    ['/services', 'Sunset'], ['/services/router', 'Routing keys'], ['/reports', title], ['/me', 'Sessions'], ['/cluster', 'Copy as YAML'],
    ['/i/1/brief', title], ['/i/1/review', 'post-mortem'], ['/i/1', title], ['/', title]]) {
    await devtools.send('Network.clearBrowserCache');
    await page.goto(path);
    await sees(page, text);
    const bytes = await page.evaluate(() => performance.getEntries()
      .filter(({ name, encodedBodySize }) => encodedBodySize && !name.includes('/watchfire.v1.'))
      .reduce((sum, entry) => sum + entry.encodedBodySize, 0));
    console.log(`  ${path}: ${bytes} bytes`);
    assert.ok(bytes > 10_000 && bytes <= 80_000);
  }
  const { installabilityErrors } = await devtools.send('Page.getInstallabilityErrors');
  assert.deepEqual(installabilityErrors.filter(({ errorId }) => errorId !== 'in-incognito'), []);

  step('single keys can be switched off');
  await page.keyboard.press('?');
  await sees(page, 'Single keys act');
  await look(page, 'keys');
  await page.getByRole('checkbox').uncheck();
  await page.keyboard.press('Escape');
  await page.getByRole('dialog').waitFor({ state: 'detached' });
  await page.keyboard.press('d');
  assert.equal(await page.getByRole('dialog').count(), 0);

  step('without a quorum the console loads, shows what its node has, and says so');
  await Promise.all(cluster.nodes.slice(1).map((node) => cluster.kill(node)));
  await sees(page, /No quorum, as of \d\d:\d\d:\d\d/);
  await page.reload();
  await sees(page, /No quorum, as of \d\d:\d\d:\d\d/);
  await sees(page, 'Git pushes time out');
  await look(page, 'now-no-quorum');
  await page.setViewportSize({ width: 320, height: 640 });
  await look(page, 'now-narrow');
  await page.setViewportSize(DESK);

  step('it is live again with the quorum');
  await cluster.start(cluster.nodes[1]);
  await sees(page, 'Live from fra');

  step('a session that ends leads to the login, which knows the way back');
  await page.getByRole('link', { name: /INC-1/ }).click();
  await cluster.call('blake', 'SessionService/RevokeSessions', { all: true, owner: 'blake' });
  await page.waitForURL('/login?next=%2Fi%2F1');
});
