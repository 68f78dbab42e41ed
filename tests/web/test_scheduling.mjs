// SPDX-License-Identifier: Apache-2.0
// Schedules are created from patterns, and shifts are changed on the timeline.
import assert from 'node:assert/strict';
import { formSteps } from './forms.mjs';
import { fortyPeople } from './forty_people.mjs';
import { goTo, look, navigate, sees, step, until, withServer } from './harness.mjs';
import { DAY } from './setups.mjs';

const LAPTOP = { width: 1280, height: 720 };
const REGIONS = {
  Sydney: ['Wei', 'Priya', 'Hiroshi'],
  Berlin: ['Lena', 'Tomás', 'Olivia'],
  'Los Angeles': ['Jack', 'Sam', 'Alexandra'],
};
const timeIn = (timeZone, at) => new Date(at).toLocaleTimeString('en-GB', { timeZone, timeStyle: 'short' });
const inDays = (n) => new Date(Date.now() + n * DAY).toISOString();

async function shiftsOf(call, schedule, days) {
  const { shifts } = await call('ScheduleService/GetShifts', { schedule, endsAt: inDays(days) });
  return shifts.slice(1, -1);
}

async function followTheSun({ admin, call }) {
  const { field, pick, submit } = formSteps(admin);
  await navigate(admin, 'On-call', 'Schedules');
  await admin.getByRole('link', { name: 'Create schedule' }).click();
  await field('Follow the sun').check();
  await field('Name').fill('Global');
  await pick('Time zone of region 1', 'Paris');
  await sees(admin, 'less than two hours');
  await pick('Time zone of region 1', 'Sydney');
  for (const [city, people] of Object.entries(REGIONS))
    for (const name of people) await pick(`People in ${city}`, name);
  await admin.reload();
  await sees(admin, 'No gaps in the next 400 days');
  await look(admin, 'pattern-sun');
  assert.ok(await admin.evaluate(() => document.documentElement.scrollHeight <= innerHeight), 'it fits a laptop');
  await submit('Create schedule', '/oncall/global');
  await sees(admin, 'Owner: Team Platform');
  await look(admin, 'schedule-sun');

  step('through all clock changes of a year, the regions follow each other without a gap or a stray hour');
  const regionOf = ({ users }) =>
    Object.keys(REGIONS).findIndex((city) =>
      REGIONS[city].some((name) => users[0].startsWith(name.slice(0, 3).toLowerCase())),
    );
  for (const first of [0, 90, 180, 270]) {
    const { shifts } = await call('ScheduleService/GetShifts', {
      schedule: 'global',
      startsAt: inDays(first),
      endsAt: inDays(first + 100),
    });
    assert.ok(shifts.length >= 300);
    for (const [i, shift] of shifts.slice(1).entries()) {
      const region = regionOf(shift);
      assert.equal(region, (regionOf(shifts[i]) + 1) % 3, shift.startsAt);
      if (region) assert.equal(timeIn(region === 1 ? 'Europe/Berlin' : 'America/Los_Angeles', shift.startsAt), '09:00');
    }
  }
}

async function drag(page, from, to, shares = [0.5, 0.5]) {
  await to.scrollIntoViewIfNeeded();
  for (const [i, { x, y, width, height }] of [await from.boundingBox(), await to.boundingBox()].entries()) {
    await page.mouse.move(x + width * shares[i], y + height / 2, { steps: 3 });
    await (i ? page.mouse.up() : page.mouse.down());
  }
}

async function swapWeek({ server, call, hook }) {
  const before = await shiftsOf(call, 'global', 45),
    later = before.slice(before.findIndex(({ users }) => users[0] === 'olivia'));
  const [hers, his] = ['lena', 'tomas'].map((user) => later.filter(({ users }) => users[0] === user).slice(0, 7));
  const lena = await server.open('lena', `/oncall?from=${hers[0].startsAt.slice(0, 10)}`, { viewport: LAPTOP });
  const { field, press } = formSteps(lena),
    dialog = lena.getByRole('dialog'),
    shifts = lena.getByRole('group', { name: 'Global' }).getByRole('button', { name: /Lena Fischer/ });
  async function proposes(last) {
    assert.deepEqual(
      [await field('From').inputValue(), await field('Until').inputValue()],
      [hers[0].startsAt, hers[last].endsAt].map((time) => time.slice(0, 16)),
    );
  }
  async function cancel() {
    await press('Cancel');
    await lena.locator('dialog').waitFor({ state: 'detached' });
  }
  await lena.getByRole('group', { name: 'Global' }).getByText('Alexandra Konstantinidou', { exact: true }).waitFor();
  await look(lena, 'timeline-sun');

  step('a click, the keyboard and a drag open "Change shift" with their times');
  await shifts.first().click();
  await proposes(0);
  await field('Swap').check();
  await press('Whole week (7 shifts)');
  await sees(dialog, /7 shifts, \d+ hours/);
  await cancel();
  await shifts.first().focus();
  for (const key of ['Shift+ArrowRight', 'Shift+ArrowRight']) await lena.keyboard.press(key);
  await look(lena, 'timeline-selection');
  await shifts.first().focus();
  for (const key of ['Escape', 'Shift+ArrowRight', 'Shift+ArrowRight', 'Enter']) await lena.keyboard.press(key);
  await proposes(2);
  await cancel();
  const week = lena.getByRole('group', { name: 'Database' }).getByRole('button').nth(1);
  await drag(lena, week, week, [0.25, 0.5]);
  const dragged = Date.parse(await field('Until').inputValue()) - Date.parse(await field('From').inputValue());
  assert.ok(DAY < dragged && dragged < 3 * DAY);
  await cancel();
  await drag(lena, shifts.nth(6), shifts.first());
  await proposes(6);
  await cancel();

  step('the week is swapped in one request, which waits on the dashboard');
  await shifts.first().click();
  await field('Request cover').check();
  await field('Ask').fill('nunez');
  await look(lena, 'cover-search');
  await lena.keyboard.press('Enter');
  assert.match(await field('Ask').inputValue(), /Tom/);
  await field('Swap').check();
  await press('Whole week (7 shifts)');
  // Only the eight colleagues with shifts are offered, which fits a menu.
  const partner = dialog.getByRole('combobox', { name: 'Swap with' });
  await partner.selectOption('jack');
  await dialog.getByLabel('in return').selectOption('Other period');
  await field('From').fill(hers[0].startsAt.slice(0, 16));
  await sees(dialog, 'The two periods overlap');
  await partner.selectOption('tomas');
  await until('his week', async () => (await dialog.getByText(/^7 shifts/).count()) === 2);
  await look(lena, 'swap-week');
  await press('Send request');
  await hook.take(({ user, title }) => user === 'tomas' && title.includes('swap'));
  const tomas = await server.open('tomas', '/');
  await sees(tomas, 'asked you to swap');
  await look(tomas, 'dashboard-swap');
  await formSteps(tomas).press('Accept');
  await hook.take(({ user, title }) => user === 'lena' && title.includes('accepted your swap'));
  const expected = before.map((shift) =>
    hers.includes(shift) ? 'tomas' : his.includes(shift) ? 'lena' : shift.users[0],
  );
  const after = await call('ScheduleService/GetShifts', {
    schedule: 'global',
    startsAt: before[0].startsAt,
    endsAt: before.at(-1).endsAt,
  });
  assert.deepEqual(
    after.shifts.map(({ users }) => users[0]),
    expected,
  );

  step("a schedule's calendar is dragged across, too");
  await goTo(lena, `/oncall/global?month=${hers[0].startsAt.slice(0, 7)}`);
  const bar = ({ startsAt }) =>
    lena.getByRole('region', { name: 'Calendar' }).locator(`[data-from="${Date.parse(startsAt)}"]`);
  await drag(lena, bar(hers[0]), bar(hers[3]));
  await proposes(3);
}

async function otherPatterns({ admin, call }) {
  const { field, pick, press, submit } = formSteps(admin);
  async function begin(pattern, name) {
    await goTo(admin, '/oncall/new');
    await field(pattern).check();
    await field('Name').fill(name);
  }
  await begin('Primary and secondary', 'Web');
  await sees(admin, 'at least two people');
  for (const name of ['Lena', 'Wei']) await pick('People, in rotation order', name);
  await admin.getByLabel('Handoff day').selectOption('Wednesday');
  await admin
    .getByRole('img', { name: /Wei Zhang.: Wed/ })
    .first()
    .waitFor();
  await look(admin, 'pattern-pair');
  await submit('Create both schedules', '/oncall?team=platform');
  const [primary, secondary] = [await shiftsOf(call, 'web-primary', 35), await shiftsOf(call, 'web-secondary', 35)];
  assert.deepEqual(
    secondary.slice(0, 3).map(({ users }) => users),
    primary.slice(1, 4).map(({ users }) => users),
  );
  assert.equal(new Date(primary[0].startsAt).getUTCDay(), 3);

  await begin('Office hours with nights', 'Office');
  await pick('People for nights and weekends', 'Sam Carter');
  await admin
    .getByRole('img', { name: /Sam Carter/ })
    .first()
    .waitFor();
  await look(admin, 'pattern-office');
  await submit('Create schedule', '/oncall/office');
  const office = await shiftsOf(call, 'office', 14);
  assert.deepEqual(
    new Set(office.map(({ users, startsAt }) => `${users} ${timeIn('UTC', startsAt)}`)),
    new Set(['ricardo 09:00', 'sam 17:00']),
  );
  assert.ok(office.every(({ startsAt }) => new Date(startsAt).getUTCDay() % 6));

  step('the full editor continues with the answers');
  await begin('Daily', 'Triage');
  await pick('People, in rotation order', 'Olivia');
  await press('Open full editor');
  await field('First handoff').waitFor();
  await submit('Create schedule', '/oncall/triage');
  const [{ users, unit }] = (await call('ScheduleService/GetSchedule', { name: 'triage' })).schedule.layers;
  assert.deepEqual([users, unit], [['ricardo', 'olivia'], 'TURN_UNIT_DAY']);
}

await withServer(async (server) => {
  const context = { server, ...(await fortyPeople(server)), admin: await server.login({ viewport: LAPTOP }) };
  for (const [title, part] of Object.entries({
    'three regions follow the sun': followTheSun,
    'the timeline has a row with the full name of each person': swapWeek,
    'the other patterns': otherPatterns,
  })) {
    step(title);
    await part(context);
  }
});
