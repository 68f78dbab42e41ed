// SPDX-License-Identifier: Apache-2.0
// Load time of each screen for a large company, on one node. WF_SCALE sets its size: see README.md.
import fs from 'node:fs';
import { company, recordCalls, SCREENS } from '../web/company.mjs';
import { receiver, visitor, withServer } from '../web/harness.mjs';

const SCALE = Number(process.env.WF_SCALE ?? 30);
const UNIT = { users: 100, teams: 15, schedules: 30, services: 150, keys: 150, probes: 100, heartbeats: 50 };
const LIMITS = { users: 9999, probes: 5000 };
const size = Object.fromEntries(
  Object.entries(UNIT).map(([kind, n]) => [kind, Math.min(n * SCALE, LIMITS[kind] ?? Infinity)]),
);

await withServer(async (server) => {
  await server.apply(company(size, (await receiver()).url));
  const page = await server.open('ricardo', '/me'),
    visit = visitor(page),
    calls = recordCalls(page);
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('Performance.enable', { timeDomain: 'threadTicks' });

  // CPU time depends less on the machine's load than the delay does.
  async function counters() {
    const [user, system] = fs
      .readFileSync(`/proc/${server.nodes[0].process.pid}/stat`, 'utf8')
      .split(' ')
      .slice(13)
      .map(Number);
    const { metrics } = await devtools.send('Performance.getMetrics');
    return [
      performance.now(),
      (user + system) * 10,
      metrics.find(({ name }) => name === 'TaskDuration').value * 1000,
      calls.length,
    ];
  }

  const print = (path, cells) => console.log(path.padEnd(28) + cells.map((cell) => `${cell}`.padStart(13)).join(''));
  const delays = [];
  print('screen', ['loaded ms', 'node CPU ms', 'page CPU ms', 'calls', 'elements']);
  for (const path of SCREENS) {
    await visit('/me');
    const before = await counters();
    await visit(path);
    const used = (await counters()).map((value, i) => Math.round(value - before[i]));
    print(path, [...used, await page.evaluate(() => document.querySelectorAll('*').length)]);
    delays.push(used[0]);
  }
  delays.sort((a, b) => a - b);
  console.log(`scale=${SCALE} median_screen_ms=${delays[delays.length >> 1]} slowest_screen_ms=${delays.at(-1)}`);
});
