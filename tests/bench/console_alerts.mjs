// SPDX-License-Identifier: Apache-2.0
// Time from typing a search to its painted results, with many open alerts. WF_ALERTS sets their number.
import fs from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { goTo, sees, withServer } from '../web/harness.mjs';
import { times } from '../web/setups.mjs';

const ALERTS = Number(process.env.WF_ALERTS ?? 10_000),
  SERVICES = 10,
  SAMPLES = 40,
  TARGET_MS = 200;
const hostOf = (i) => `host-${i % SAMPLES}.example.org`;

// Runs in the page.
async function timeSearch(text) {
  const frame = () => new Promise(requestAnimationFrame);
  const input = document.querySelector('[type=search]'),
    began = performance.now();
  input.value = text;
  input.dispatchEvent(new Event('input', { bubbles: true }));
  do await frame();
  while (!document.querySelector('[aria-busy=false] tbody tr')?.textContent.includes(text));
  await new Promise((painted) => setTimeout(painted));
  return performance.now() - began;
}

await withServer(async (server) => {
  const call = (method, request) => server.call('ricardo', method, request);
  await call('PolicyService/CreatePolicy', { policy: { name: 'p', steps: [{ users: ['ricardo'], wait: '3600s' }] } });
  for (let i = 0; i < SERVICES; i++)
    await call('ServiceService/CreateService', { service: { name: `service-${i}`, policy: 'p', shadow: true } });
  await Promise.all(
    times(ALERTS, (i) =>
      call('AlertService/TriggerAlert', {
        service: `service-${i % SERVICES}`,
        signal: {
          key: `disk-${i}`,
          summary: `Volume ${i} is 94% full on ${hostOf(i)}`,
          details: 'The volume fills up within four hours at the current rate. '.repeat(3),
          labels: Object.entries({
            alertname: 'DiskFull',
            env: 'production',
            job: 'node',
            region: 'eu-west-1',
            instance: hostOf(i),
          }).map(([name, value]) => ({ name, value })),
        },
      }),
    ),
  );
  const page = await server.login();
  await goTo(page, '/alerts');
  await sees(page, `problems, ${ALERTS} alerts`);

  // CPU time depends less on the machine's load than the delay does.
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('Performance.enable', { timeDomain: 'threadTicks' });
  async function cpuMs() {
    const [user, system] = fs
      .readFileSync(`/proc/${server.nodes[0].process.pid}/stat`, 'utf8')
      .split(' ')
      .slice(13)
      .map(Number);
    return [
      (user + system) * 10,
      (await devtools.send('Performance.getMetrics')).metrics.find(({ name }) => name === 'TaskDuration').value * 1000,
    ];
  }

  const delays = [],
    before = await cpuMs();
  for (let i = 0; i < SAMPLES; i++) {
    // each search is new, so the node's response cache does not help
    await sleep(100);
    delays.push(Math.round(await page.evaluate(timeSearch, hostOf(i))));
  }
  const [nodeMs, pageMs] = (await cpuMs()).map((ms, i) => Math.round((ms - before[i]) / SAMPLES));
  console.log(`CPU time per search: ${nodeMs} ms in the node, ${pageMs} ms in the page`);
  delays.sort((a, b) => a - b);
  const p95 = delays[SAMPLES * 0.95 - 1];
  console.log(
    `filtering ${ALERTS} open alerts: median ${delays[SAMPLES / 2]} ms, p95 ${p95} ms, longest ${delays.at(-1)} ms (target ${TARGET_MS} ms)`,
  );
  console.log(`filter_p95_ms=${p95}`);
});
