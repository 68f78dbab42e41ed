// SPDX-License-Identifier: Apache-2.0
// Cancelling one half of a swap says that the other half is cancelled, too.
import { look, sees, withServer } from './harness.mjs';

await withServer(async (server) => {
  await server.addUser('dana', 'responder', 'Dana Novak');
  const start = new Date(Date.now() - 3_600_000).toISOString().slice(0, 16);
  const cli = (user, line) => server.cli(user, ...line.split(' '));
  await cli('ricardo', `schedule create ops --timezone UTC --user ricardo,dana --every day --start ${start}`);
  const inHours = (hours) => new Date(Date.now() + hours * 3_600_000).toISOString();
  const { override } = await server.call('ricardo', 'ScheduleService/OfferShift', {
    schedule: 'ops',
    to: 'dana',
    endsAt: inHours(4),
    inReturn: { startsAt: inHours(24), endsAt: inHours(28) },
  });
  await cli('dana', `oncall accept ${override.id}`);
  const page = await server.open('ricardo', '/oncall/ops');
  await page.getByRole('button', { name: 'Cancel override' }).first().click();
  await page.getByRole('button', { name: 'Save anyway' }).click(); // an immediate handoff
  await sees(page, /Both halves of the swap are cancelled\W+Dana Novak\W+is on call again/);
  await look(page, 'swap-cancelled');
});
