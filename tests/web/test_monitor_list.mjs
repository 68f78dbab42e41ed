// SPDX-License-Identifier: Apache-2.0
// The list of monitors: what is down comes first, with its regions, and each probe has its last 24 hours.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import fs from 'node:fs';
import http from 'node:http';
import { DatabaseSync } from 'node:sqlite';
import { goTo, look, step, until, withCluster } from './harness.mjs';

const HOUR = 3_600_000,
  FILLERS = 510; // more than one page
const failingFrom = { '/shop': ['fra', 'iad', 'syd'], '/search': ['syd'] };
const target = http
  .createServer((request, response) => {
    response.statusCode = failingFrom[request.url]?.includes(request.headers['watchfire-region']) ? 503 : 200;
    response.end();
  })
  .listen(0, '127.0.0.1')
  .unref();
await once(target, 'listening');

const probe = (name, title, more) => ({
  name,
  display_name: title,
  url: `http://127.0.0.1:${target.address().port}/${title.toLowerCase()}`,
  service: 'web',
  every: '1s',
  down_after: '0s',
  ...more,
});
const varint = (n) => (n < 128 ? [n] : [(n % 128) + 128, ...varint(Math.floor(n / 128))]);

// Stores what a former server has reported: 100 checks of 40 ms in each of these hours, some of which failed.
async function addHistory(cluster, name, failedByHoursAgo) {
  const made = Number((await cluster.call('ricardo', 'ProbeService/GetProbe', { name })).probe.revision);
  const days = new Map();
  for (const [ago, failed] of Object.entries(failedByHoursAgo)) {
    const hour = Math.floor(Date.now() / HOUR) - ago;
    const hours = days.getOrInsert(Math.floor(hour / 24), Array(72).fill(0));
    hours.splice((hour % 24) * 3, 3, 100 - failed, failed, (100 - failed) * 40_000);
  }
  for (const node of cluster.nodes) {
    const file = `${cluster.dir}/c/nodes/${node.name}/data/probes.db`;
    await until(file, () => fs.existsSync(file));
    using db = new DatabaseSync(file, { timeout: 10_000 });
    for (const [day, hours] of days) {
      const values = hours.flatMap(varint),
        tally = Uint8Array.of((6 << 3) | 2, ...varint(values.length), ...values);
      db.prepare("INSERT INTO tallies VALUES(NULL, ?, ?, 'fra-0', 'fra', 1, 0, ?)").run(made, day, tally);
    }
  }
}

await withCluster(async (cluster) => {
  await cluster.apply({
    policies: [{ name: 'p', steps: [{ users: ['ricardo'] }] }],
    services: [{ name: 'web', display_name: 'Web', policy: 'p' }],
    probes: [
      probe('api', 'API'),
      probe('archive', 'Archive', { paused: true }),
      probe('blog', 'Blog'),
      ...Array.from({ length: FILLERS }, (_, i) => probe(`old-${i}`, `Old${i}`, { paused: true })),
      probe('search', 'Search'),
      probe('shop', 'Shop'),
    ],
    heartbeats: [
      { name: 'backup', display_name: 'Backup', service: 'web', every: '1s', grace: '0s' },
      { name: 'report', display_name: 'Report', service: 'web', every: '24h' },
    ],
  });
  const page = await cluster.open('ricardo', '/monitors');
  const row = (title) => page.getByRole('row').filter({ has: page.getByRole('link', { name: title, exact: true }) });
  const textOf = async (locator) => (await locator.innerText()).replace(/\s+/g, ' ');

  step('what is down or missing comes first, also from a later page, with its regions; paused ones come last');
  const first = [
    /^Backup .* Missing /,
    /^Shop .* Down From fra, iad, syd: Status 503 /,
    /^Search .* From syd: Status/,
    /^API /,
    /^Blog /,
    /^Report /,
    /^Archive .* Paused /,
  ];
  await until('the order', async () => {
    const rows = await Promise.all(first.map((_, i) => textOf(page.locator('tbody tr').nth(i))));
    return first.every((pattern, i) => pattern.test(rows[i]));
  });

  step('hours without results claim no uptime');
  await addHistory(cluster, 'archive', { 3: 0, 4: 1, 5: 60, 6: 0, 30: 100 });
  const day = Object.fromEntries(Array.from({ length: 23 }, (_, i) => [i + 1, 0]));
  await addHistory(cluster, 'api', day);
  await addHistory(cluster, 'shop', { ...day, 7: 12, 15: 80, 16: 30 });
  await page.reload();
  assert.match(await textOf(row('Archive')), /Paused .* 84\.75% uptime \(4 h\) 40 ms latency/);
  await row('Archive').getByRole('img', { name: 'Last 24 hours: 2 with failures, 20 without results' }).waitFor();
  assert.match(await textOf(row('Blog')), /Up .* 100% uptime \([12] h\) [\d.]+ ms latency/);
  assert.match(await textOf(row('Old0')), /Paused .* No results/);
  assert.match(await cluster.cli('ricardo', 'probe', 'list'), /^archive .* 84\.75 % \(4 h\) +40 ms .*paused$/m);

  step('the four kinds of hours differ without their colours');
  const shapes = await row('Archive')
    .locator('[role=img] > *')
    .evaluateAll((bars) => bars.map((bar) => `${bar.offsetHeight} ${getComputedStyle(bar).backgroundImage}`));
  assert.equal(new Set(shapes).size, 4);
  await look(page, 'monitors');

  step('the list of probes has the same, and finds a failing region');
  await goTo(page, '/probes');
  await row('Shop').waitFor();
  await look(page, 'monitors-probes');
  await page.getByRole('searchbox').fill('syd 503');
  await until('two rows', async () => (await page.locator('tbody tr').count()) === 2);
  assert.match(await textOf(row('Shop')), /Down From fra, iad, syd: Status 503 .* uptime \(2[34] h\)/);
});
