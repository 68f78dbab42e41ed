// SPDX-License-Identifier: Apache-2.0
// On a phone: a week of day shifts reads as such, colleagues for whom it is night are suggested last, and two rotations
// that have fallen into step are separated.
import assert from 'node:assert/strict';
import { acceptWarnings } from './forms.mjs';
import { PHONE, look, sees, step, until, withServer } from './harness.mjs';

await withServer(async (server) => {
  const DAY = 86_400_000;
  const monday = (Math.floor((Date.now() / DAY + 3) / 7) * 7 - 3) * DAY;
  const at = (days, time) => `${new Date(monday + days * DAY).toISOString().slice(0, 10)}T${time}`;
  const weekly = (name, users, more) => ({
    name,
    time_zone: 'UTC',
    layers: [{ users, unit: 'week', first_handover: at(0, '00:00'), ...more }],
  });
  for (const user of ['ann', 'bo', 'cy', 'di']) await server.addUser(user, 'responder');
  await server.call('bo', 'UserService/UpdateUser', { user: { name: 'bo', timeZone: 'Pacific/Auckland' } });
  await server.apply({
    schedules: [weekly('days', ['di', 'ann', 'bo', 'cy'], { hours: [{ starts: '09:00', ends: '18:00' }] })],
  });
  const week = (n) => ({ startsAt: at(7 * n, '09:00:00Z'), endsAt: at(7 * n + 6, '18:00:00Z') });

  step('bo, in Auckland, comes last');
  const { candidates } = await server.call('ann', 'AvailabilityService/ListCoverCandidates', {
    schedule: 'days',
    insteadOf: 'ann',
    ...week(1),
  });
  assert.deepEqual(
    candidates.map(({ user, night }) => [user, !!night]),
    [
      ['cy', false],
      ['di', false],
      ['bo', true],
    ],
  );

  step('time off and a swap each take one line for their shifts');
  await server.call('ann', 'ScheduleService/RequestTimeOff', { ...week(1), reason: 'Skiing' });
  await server.call('bo', 'ScheduleService/OfferShift', { schedule: 'days', to: 'cy', ...week(2), inReturn: week(3) });
  const page = await server.open('cy', '/oncall', { viewport: PHONE });
  const shifts = '7 shifts, 09:00 to 18:00, Mon \\d+( \\w+)? to Sun \\d+ \\w+';
  for (const start of ['· ', 'You take ', 'takes\\s+']) await sees(page, new RegExp(start + shifts));
  await look(page, 'cover-requests');

  step("this week's primary leaves, and the schedule's page offers the repair");
  const pair = (...leavers) =>
    Object.entries({ primary: ['ann', 'bo', 'cy', 'di'], secondary: ['bo', 'cy', 'di', 'ann'] }).map(([name, users]) =>
      weekly(
        name,
        users.filter((user) => !leavers.includes(user)),
      ),
    );
  const steps = [{ schedules: ['primary'] }, { schedules: ['secondary'] }];
  await server.apply({ schedules: pair(), policies: [{ name: 'pair', steps }] });
  await server.apply({ schedules: pair('ann') });
  const ownBackups = async () =>
    ((await server.call('ricardo', 'AvailabilityService/ListConflicts')).conflicts ?? []).filter(
      ({ kind }) => kind === 'CONFLICT_KIND_OWN_BACKUP',
    ).length;
  assert.ok((await ownBackups()) > 0);
  const admin = await server.open('ricardo', '/oncall/secondary', { viewport: PHONE });
  await admin.getByRole('button', { name: /^Advance/ }).click();
  await sees(admin, 'What changes for whom');
  await look(admin, 'advance');
  await acceptWarnings(admin); // nobody here has a contact method
  await admin.getByRole('button', { name: 'Advance', exact: true }).click();
  await until('separate rotations', async () => (await ownBackups()) === 0);

  step('the CLI advances too, and twice more brings the conflict back');
  for (let i = 0; i < 2; i++) await server.cli('ricardo', 'schedule', 'advance', 'secondary');
  assert.ok((await ownBackups()) > 0);
});
