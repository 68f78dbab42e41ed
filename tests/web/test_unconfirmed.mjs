// SPDX-License-Identifier: Apache-2.0
// The console shows a probe's first failure before its verdict, and claims no calm without its stream of events.
import assert from 'node:assert/strict';
import { freePort, goTo, look, sees, step, withServer } from './harness.mjs';

await withServer(async (server) => {
  await server.apply({
    policies: [{ name: 'p', steps: [{ users: ['ricardo'] }] }],
    services: [{ name: 'web', policy: 'p' }],
  });
  const page = await server.login();
  const field = (label) => page.getByRole('main').getByLabel(label, { exact: true });

  step('a new probe waits 30 seconds, follows redirects if it can, and shows its first result');
  for (const [scheme, redirects] of [
    ['tcp', undefined],
    ['http', 5],
  ]) {
    await goTo(page, '/probes/new');
    await field('Name').fill(scheme);
    await field('Target').fill(`${scheme}://127.0.0.1:${await freePort()}`);
    await page.getByText('Request', { exact: true }).click();
    await look(page, 'probe-defaults');
    await page.getByRole('button', { name: 'Create probe' }).click();
    await sees(page, /latest check from .* failed: Connection refused/);
    const { probe } = await server.call('ricardo', 'ProbeService/GetProbe', { name: scheme });
    assert.deepEqual([probe.downAfter, probe.redirects], ['30s', redirects]);
  }
  await look(page, 'probe-pending');

  step('without the stream, the dashboard says so, and still finds a new alert');
  await goTo(page, '/');
  await sees(page, 'No triggered alerts');
  await page.route('**/WatchEvents', (route) => route.abort());
  await page.reload();
  await sees(page, 'alerts may be missing');
  assert.equal(await page.getByText('No triggered alerts').count(), 0);
  await look(page, 'dashboard-connecting');
  await server.cli('ricardo', 'probe', 'update', 'tcp', '--service', 'web', '--down-after', '1s');
  await sees(page, '1 triggered alert');
});
