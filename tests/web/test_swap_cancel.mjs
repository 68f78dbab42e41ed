// SPDX-License-Identifier: Apache-2.0
// Swaps and overrides on a schedule's page, refusals that must be seen, time off in another zone, and a rename.
import assert from 'node:assert/strict';
import { DESK, goTo, look, PHONE, sees, step, until, withServer } from './harness.mjs';

const day = (n) => new Date(Date.now() + n * 86_400_000).toISOString().slice(0, 10);
const press = (scope, name) => scope.getByRole('button', { name, exact: true }).first().click();
const region = (page, name) => page.getByRole('region', { name, exact: true });
const isUncovered = (element) => {
  const { left, top, bottom, width } = element.getBoundingClientRect();
  return [top + 2, bottom - 2].every((y) => element.contains(document.elementFromPoint(left + width / 2, y)));
};

await withServer(async (server) => {
  const PEOPLE = { dana: 'Dana Novak', blake: 'Blake Turner', gus: 'Gus Rivera' };
  for (const [user, name] of Object.entries(PEOPLE)) await server.addUser(user, 'responder', name);
  const cli = (user, line) => server.cli(user, ...line.split(' '));
  const week = (n) => ({ startsAt: `${day(n)}T00:00:00Z`, endsAt: `${day(n + 7)}T00:00:00Z` });
  const call = (user, method, request) => server.call(user, `ScheduleService/${method}`, request);
  async function swap() {
    const { override } = await call('ricardo', 'OfferShift', {
      schedule: 'ops',
      to: 'dana',
      ...week(5),
      inReturn: week(12),
    });
    await cli('dana', `oncall accept ${override.id}`);
  }
  await cli(
    'ricardo',
    `schedule create ops --timezone UTC --user blake,ricardo,dana,gus --every week --start ${day(-2)}T00:00`,
  );
  await swap();
  await call('ricardo', 'CreateOverride', {
    override: { schedule: 'ops', user: 'blake', insteadOf: 'gus', ...week(19) },
  });
  const page = await server.open('ricardo', '/oncall/ops');
  const overrides = region(page, 'Overrides'),
    dialog = page.getByRole('dialog');

  step('a swap is one row, and cancelling it asks first');
  await sees(overrides, /Swap: .Dana Novak. and/);
  assert.equal(await overrides.getByRole('listitem').count(), 2);
  await press(overrides, 'Cancel swap');
  await sees(dialog, 'Both halves are cancelled');
  await sees(dialog, 'will end as a whole');
  await look(page, 'swap-cancel');
  await press(dialog, 'Keep it');
  await press(overrides, 'Cancel swap');
  await sees(dialog, 'will end as a whole');
  await press(dialog, 'Cancel swap');
  await overrides.getByText('Swap:').waitFor({ state: 'detached' });

  step('the editor names the swap that an edit ends, and the list marks an override without effect');
  await swap();
  await sees(overrides, 'Swap:');
  await look(page, 'swap-listed');
  await goTo(page, '/oncall/ops/edit');
  await page.getByRole('button', { name: /^Remove .*Dana/ }).click();
  await sees(page, /The swap of .* will end as a whole/);
  await look(page, 'swap-ends');
  await press(page, 'Save schedule');
  await sees(dialog, 'will end as a whole');
  await press(dialog, 'Save anyway');
  await sees(overrides, /No effect: .Gus Rivera. has no shift then/);
  assert.equal(await overrides.getByRole('listitem').count(), 1);
  await look(page, 'override-no-effect');

  step('on a phone, a refusal in a tall dialog is not behind its buttons');
  await call('ricardo', 'OfferShift', { schedule: 'ops', ...week(5) });
  await page.setViewportSize({ ...PHONE, height: 600 });
  await press(page, 'Request cover');
  await dialog.getByLabel('From').fill(`${day(6)}T00:00`);
  await dialog.getByLabel('Until').fill(`${day(6)}T00:00`);
  await press(dialog, 'Send request');
  await sees(dialog, 'Until must be later than From.');
  await dialog.getByLabel('Until').fill(`${day(7)}T00:00`);
  await press(dialog, 'Send request');
  const refusal = dialog.getByRole('alert').filter({ hasText: /already/ });
  await until('the refusal to be in view', () => refusal.evaluate(isUncovered), 100);
  await press(dialog, 'Cancel');

  step('cancelling a request asks first, and a colleague can answer it but not cancel it');
  const gus = await server.open('gus', '/oncall/ops');
  await sees(region(gus, 'Cover requests'), 'asked everyone');
  assert.deepEqual(await region(gus, 'Cover requests').getByRole('button').allInnerTexts(), [
    'Accept',
    'Accept part',
    'Decline',
  ]);
  assert.equal(await region(gus, 'Overrides').getByRole('button').count(), 0);
  await gus.close();
  assert.deepEqual(await region(page, 'Cover requests').getByRole('button').allInnerTexts(), ['Cancel request']);
  await press(page, 'Cancel request');
  await sees(dialog, 'This notifies everyone who was asked');
  await look(page, 'cancel-request');
  await press(dialog, 'Cancel request');
  await region(page, 'Cover requests').waitFor({ state: 'detached' });

  step("time off for somebody else has that person's days, and a dry run's refusal is in view too");
  await cli('ricardo', 'user profile gus --timezone Asia/Tokyo');
  await page.setViewportSize({ ...PHONE, height: 480 });
  await goTo(page, '/time-off');
  await press(page, 'Add time off');
  await dialog.getByLabel('Person').selectOption({ label: 'Gus Rivera' });
  await sees(dialog, 'The days begin and end in Tokyo time.');
  await dialog.getByLabel('First day away').fill(day(30));
  await dialog.getByLabel('Last day away').fill(day(500));
  await until('the refusal to be in view', () => dialog.getByRole('alert').evaluate(isUncovered), 100);
  await page.setViewportSize(DESK);
  await dialog.getByLabel('Last day away').fill(day(30));
  await sees(dialog, /No shifts on these days|Cover will be requested/);
  await look(page, 'time-off-zone');
  await press(dialog, 'Save time off');
  await sees(region(page, 'Upcoming time off'), new RegExp(`${+day(30).slice(8)} \\w{3}( \\d+)? \\(Tokyo time\\)`));
  const { timeOff } = await server.call('ricardo', 'AvailabilityService/ListTimeOff', {});
  assert.deepEqual([timeOff[0].startsAt, timeOff[0].endsAt], [`${day(29)}T15:00:00Z`, `${day(30)}T15:00:00Z`]);

  step('whoever accepts a request a moment too late is told on the dashboard');
  const { requests = [] } = await call('ricardo', 'ListCoverRequests', { schedule: 'ops' });
  for (const { id } of requests) await call('ricardo', 'DeleteOverride', { id });
  const { override } = await call('blake', 'OfferShift', { schedule: 'ops', endsAt: `${day(2)}T00:00:00Z` });
  await goTo(page, '/');
  await page.route(
    '**/AcceptShift',
    async (route) => {
      await call('gus', 'AcceptShift', { id: override.id });
      await region(page, 'Cover requests').waitFor({ state: 'detached' });
      await route.continue();
    },
    { times: 1 },
  );
  await press(region(page, 'Cover requests'), 'Accept');
  await sees(page, 'You did not get this shift: somebody else accepted');
  await look(page, 'accepted-too-late');

  step('a renamed schedule keeps its overrides, and its old address leads to it');
  await goTo(page, '/oncall/ops');
  await press(page, 'Rename');
  await dialog.getByLabel('Name').fill('Core primary');
  await dialog.getByLabel('ID').fill('Core primary');
  await sees(dialog, 'The ID becomes core-primary');
  await look(page, 'schedule-rename');
  await press(dialog, 'Rename schedule');
  await page.waitForURL('**/oncall/core-primary');
  await page.getByRole('heading', { name: 'Core primary', level: 1 }).waitFor();
  await goTo(page, '/reports/hours?range=month&schedules=ops');
  await sees(page, /1 schedule/);
  await goTo(page, '/oncall/ops/edit');
  await page.waitForURL('**/oncall/core-primary/edit');
  await page.getByRole('button', { name: 'Save schedule' }).waitFor();
  await goTo(page, '/oncall/ops');
  await page.waitForURL('**/oncall/core-primary');
  await sees(overrides, /Gus Rivera. instead of .Blake Turner/);
});
