// SPDX-License-Identifier: Apache-2.0
// Edits that wait for the handoff, overrides that replace, cover that is passed on, skipped days, and detaching.
import assert from 'node:assert/strict';
import { acceptWarnings, formSteps } from './forms.mjs';
import { DESK, goTo, look, PHONE, sees, step, until, withServer } from './harness.mjs';

const DAY = 86_400_000;
const inDays = (n) => new Date(Date.now() + n * DAY).toISOString();

await withServer(async (server) => {
  const call = (method, request) => server.call('ricardo', `ScheduleService/${method}`, request);
  const onCall = async (schedule) => (await call('GetOnCall', { schedule })).onCall[0].users?.join();
  const becomes = (schedule, user) => until(`${user} in ${schedule}`, async () => (await onCall(schedule)) === user);
  for (const user of ['anna', 'ben', 'clara', 'david', 'fiona']) await server.addUser(user, 'responder');
  const layer = { users: ['anna', 'ben', 'clara'], unit: 'week', first_handover: inDays(-16).slice(0, 16) };
  await server.apply({
    schedules: [
      { name: 'first', time_zone: 'UTC', layers: [layer] },
      { name: 'second', time_zone: 'UTC', follows: 'first' },
      { name: 'triage', time_zone: 'UTC', layers: [{ ...layer, unit: 'day', skip_days: ['saturday', 'sunday'] }] },
    ],
  });
  const page = await server.login({ viewport: DESK });
  const { field, pick, press, submit } = formSteps(page);
  const dialog = page.getByRole('dialog');
  await acceptWarnings(page); // nobody here has a contact method

  step('a newcomer does not become the secondary before the handoff');
  await goTo(page, '/oncall/first/edit');
  await pick('People, in rotation order', 'fiona');
  const timing = page.getByRole('region', { name: 'When the edit takes effect' });
  await sees(timing, /anna.? stays on call/i);
  await look(page, 'edit-waits');
  await submit('Save schedule', '/oncall/first');
  assert.equal(await onCall('second'), 'anna');
  await page.setViewportSize(PHONE);
  await goTo(page, '/oncall/second');
  await sees(page, 'takes effect at the next handoff');
  await look(page, 'waiting-edit');
  await press('Apply now');
  await sees(dialog, /fiona/i);
  await look(page, 'apply-now');
  await press('Apply now', dialog);
  await becomes('second', 'fiona');

  step('the editor can ask for the edit to apply now');
  await page.setViewportSize(DESK);
  await goTo(page, '/oncall/second/edit');
  await field('Who is on call here').selectOption('The previous person');
  await field('Apply the edit now').check();
  await sees(
    page.locator('footer', { has: page.getByRole('button', { name: 'Save schedule' }) }),
    /ben.? goes on call now/i,
  );
  await look(page, 'edit-now');
  await submit('Save schedule', '/oncall/second');
  assert.equal(await onCall('second'), 'ben');

  step('an override replaces whoever is on call');
  await goTo(page, '/schedules');
  await sees(page.getByRole('row', { name: /triage/ }), /Nobody \(skipped day\)|anna|ben|clara/i);
  await look(page, 'schedules');
  await press('Override');
  await dialog.getByLabel('Schedule').selectOption('first');
  await dialog.getByLabel('On call', { exact: false }).first().selectOption('david');
  await sees(dialog.getByRole('status').first(), /david.? would be on call/i);
  await look(page, 'override');
  await press('Save override', dialog);
  await becomes('first', 'david');

  step('cover that is passed on is one chain');
  const [{ endsAt }] = (await call('GetShifts', { schedule: 'first' })).overrides;
  await call('CreateOverride', { override: { schedule: 'first', user: 'anna', insteadOf: 'david', endsAt } });
  await page.setViewportSize(PHONE);
  await goTo(page, '/oncall/first');
  const overrides = page.getByRole('region', { name: 'Overrides' });
  await sees(overrides, /david.? passed it on to .?anna/i);
  assert.doesNotMatch(await overrides.innerText(), /No effect/);
  await overrides.scrollIntoViewIfNeeded();
  await look(page, 'chain');
  await overrides.getByRole('button', { name: 'Cancel override' }).first().click();
  await sees(dialog, /passed on to .?anna.? is cancelled too/i);
  await sees(dialog, /clara.? will be on call/i);
  await look(page, 'cancel-chain');
  await press('Cancel override', dialog);
  await becomes('first', 'clara');
  assert.equal((await call('GetShifts', { schedule: 'first' })).overrides?.length ?? 0, 0);

  step('a follower does not prevent the deletion of its primary, and can be detached');
  await goTo(page, '/oncall/first/edit');
  await press('Delete');
  await sees(dialog, 'Schedules that follow it keep their shifts');
  await page.keyboard.press('Escape');
  await goTo(page, '/oncall/first');
  await press('Detach');
  await look(page, 'detach');
  await press('Detach', dialog);
  await until('its own layers', async () => !(await call('GetSchedule', { name: 'second' })).schedule.follows);
  assert.equal(await onCall('second'), 'ben');

  step('skipped days are no gaps');
  await page.setViewportSize(DESK);
  await goTo(page, '/oncall/triage');
  await sees(page.getByRole('region', { name: 'Calendar' }), 'Skipped');
  assert.doesNotMatch(await page.getByRole('main').innerText(), /\d+.gaps?\b|\bGap\b|Fill gap/);
  await look(page, 'skipped-days');
});
