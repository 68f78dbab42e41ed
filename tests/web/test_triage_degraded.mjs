// SPDX-License-Identifier: Apache-2.0
// Without a quorum, the console and the CLI still search alerts and act on several at once.
import { look, sees, step, withCluster } from './harness.mjs';
import { times } from './setups.mjs';

await withCluster(async (cluster) => {
  const trigger = (summary) =>
    cluster.call('ricardo', 'AlertService/TriggerAlert', { service: 'db', signal: { summary } });
  await cluster.apply({
    policies: [{ name: 'p', steps: [{ users: ['blake'] }] }],
    services: [{ name: 'db', policy: 'p' }],
  });
  await Promise.all(times(24, (i) => trigger(`Disk ${i} is full`)));
  const page = await cluster.open('blake', '/alerts?q=disk');
  await sees(page, '1 problem, 24 alerts');

  step('a spooled alert appears, and is acknowledged with the others');
  await Promise.all(cluster.nodes.slice(1).map((node) => cluster.kill(node)));
  await trigger('The last disk is full');
  await sees(page, '2 problems, 25 alerts');
  await page.getByRole('checkbox', { name: 'Select all' }).click();
  await page.getByRole('toolbar').getByRole('button', { name: 'Acknowledge' }).click();
  await sees(page, 'Acknowledged 25 alerts');
  await page.getByRole('table').getByRole('link', { name: 'The last disk' }).click();
  await sees(page, 'Acknowledged by you');
  await look(page, 'alert-no-quorum');

  step('the CLI resolves them by a filter');
  await cluster.cli('blake', 'alert', 'resolve', '--search', 'disk', '-y');
  await page.getByRole('link', { name: /^Acknowledged/ }).click();
  await sees(page, 'No alerts match');
});
