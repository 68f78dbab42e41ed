// SPDX-License-Identifier: Apache-2.0
// People join and leave a pair of rotations that has swaps, and nobody becomes their own backup.
import assert from 'node:assert/strict';
import { acceptWarnings, formSteps } from './forms.mjs';
import { DESK, goTo, look, PHONE, receiver, sees, step, until, withServer } from './harness.mjs';

const DAY = 86_400_000;
const PEOPLE = ['anna', 'ben', 'clara', 'david', 'emre'];
const inDays = (n) => new Date(Date.now() + n * DAY).toISOString();

await withServer(async (server) => {
  const call = (method, request, user = 'ricardo') => server.call(user, method, request);
  const shiftsOf = async (schedule) =>
    (await call('ScheduleService/GetShifts', { schedule, endsAt: inDays(366) })).shifts;
  const createPolicy = (name, ...schedules) =>
    call('PolicyService/CreatePolicy', {
      policy: { name, steps: schedules.map((schedule) => ({ schedules: [schedule], wait: '390s' })) },
    });
  async function staysApart(primary, secondary) {
    const [first, second] = [await shiftsOf(primary), await shiftsOf(secondary)];
    assert.ok(first.length > 45 && second.length > 45);
    for (const a of first)
      for (const b of second.filter(({ startsAt, endsAt }) => startsAt < a.endsAt && a.startsAt < endsAt))
        if (Math.min(Date.parse(a.endsAt), Date.parse(b.endsAt)) > Date.now())
          assert.notEqual(a.users[0], b.users[0], `${a.users} is their own backup from ${b.startsAt}`);
  }
  async function swap(schedule, weeks) {
    const shifts = await shiftsOf(schedule),
      [own, other] = weeks.map((week) => shifts[week]);
    const span = ({ startsAt, endsAt }) => ({ startsAt, endsAt });
    const offer = { schedule, to: other.users[0], ...span(own), inReturn: span(other) };
    const { override } = await call('ScheduleService/OfferShift', offer, own.users[0]);
    await call('ScheduleService/AcceptShift', { id: override.id }, other.users[0]);
  }

  for (const user of [...PEOPLE, 'fiona', 'gus']) await server.addUser(user, 'responder');
  const page = await server.login({ viewport: DESK });
  const { field, pick, press, submit } = formSteps(page);
  const remove = (user) => page.getByRole('button', { name: new RegExp(`^Remove .?${user}`, 'i') }).click();
  await acceptWarnings(page); // most people here have no contact method

  step('the pattern creates a secondary that follows');
  await goTo(page, '/oncall/new');
  await field('Primary and secondary').check();
  await field('Name').fill('Web');
  for (const user of PEOPLE) await pick('People, in rotation order', user);
  await press('Create both schedules');
  await page.waitForURL(/\/oncall\?team/, { waitUntil: 'commit' });
  await createPolicy('web', 'web-primary', 'web-secondary');
  await swap('web-primary', [1, 3]);
  await swap('web-secondary', [8, 10]);
  await staysApart('web-primary', 'web-secondary');
  await goTo(page, '/oncall/web-secondary');
  await sees(page, 'Add and remove people there');
  await look(page, 'follower');

  step("a late answer for the schedule's page does not lead back to it");
  await goTo(page, '/oncall');
  const held = [];
  const asksForPrimary = (request) => request.postDataBuffer()?.includes('web-primary');
  await page.route('**/GetOnCall', (route) => (asksForPrimary(route.request()) ? held.push(route) : route.continue()));
  await goTo(page, '/oncall/web-primary');
  await until('the page to ask', () => held.length);
  await goTo(page, '/policies/web');
  await sees(page, 'Who is paged');
  const continued = page.waitForRequest((next) => /ListCoverRequests/.test(next.url()) && asksForPrimary(next));
  await held[0].continue();
  await continued;
  await page.unroute('**/GetOnCall');
  assert.equal(await page.evaluate(() => location.pathname), '/policies/web');

  step('people are added and removed in the primary alone');
  const add = (user) => pick('People, in rotation order', user);
  for (const edit of [() => add('fiona'), () => remove('ben'), () => add('gus'), () => remove('ricardo')]) {
    await goTo(page, '/oncall/web-primary/edit');
    await edit();
    await page.getByRole('region', { name: /What changes in .?Web secondary/ }).waitFor();
    await look(page, 'primary-editor');
    await submit('Save schedule', '/oncall/web-primary');
    await staysApart('web-primary', 'web-secondary');
  }
  const backups = new Set((await shiftsOf('web-secondary')).slice(2).map(({ users }) => users[0]));
  assert.deepEqual(backups, new Set(['anna', 'clara', 'david', 'emre', 'fiona', 'gus']));

  step('the editor warns of an older pair, and converts it without changing a shift');
  const weekly = (name, users) => ({
    name,
    time_zone: 'UTC',
    layers: [{ users, unit: 'week', first_handover: `${inDays(-2).slice(0, 10)}T09:00` }],
  });
  const rotated = [...PEOPLE.slice(1), PEOPLE[0]];
  await server.apply({
    schedules: [weekly('first', PEOPLE), weekly('second', rotated), weekly('copy', PEOPLE)],
  });
  await createPolicy('old', 'first', 'second');
  const before = await shiftsOf('second');
  await goTo(page, '/oncall/first/edit');
  await add('fiona');
  await sees(page, 'would be their own backup');
  await page.getByRole('button', { name: 'Use one list' }).waitFor();
  await look(page, 'offer-in-editor');
  await press('Use one list');
  await sees(page.getByRole('dialog'), 'No shifts change');
  await look(page, 'follow-dialog');
  await press('Follow', page.getByRole('dialog'));
  await page.getByRole('region', { name: /What changes in .?second/ }).waitFor();
  assert.deepEqual(await shiftsOf('second'), before);
  await submit('Save schedule', '/oncall/first');
  await staysApart('first', 'second');

  step('a saved policy with a conflict is no change, and its preview is exact');
  const phones = await receiver();
  await call('ProviderService/CreateProvider', {
    provider: { name: 'phones', channel: 'CHANNEL_WEBHOOK', url: phones.url },
  });
  const { contact } = await call('ContactService/CreateContact', {
    contact: { user: 'anna', channel: 'CHANNEL_WEBHOOK', address: 'anna' },
  });
  const [code] = /\b\d{6}\b/.exec((await phones.take('code')).title);
  await call('ContactService/VerifyContact', { contactId: contact.id, code });
  await createPolicy('broken', 'first', 'copy');
  await page.setViewportSize(PHONE);
  await goTo(page, '/policies/broken');
  await sees(page, 'is their own backup');
  await sees(page, /after 6.min 30.s/);
  assert.equal(await page.locator('footer').getByText('their own backup').count(), 0);
  await field('Preview another time').fill(inDays(420).slice(0, 16));
  await sees(page, /after 6.min 30.s\. .* is known only 400 days ahead/);
  await look(page, 'policy-beyond-plan');

  step("the schedule's page offers the conversion too");
  await goTo(page, '/oncall/copy');
  await page.getByRole('button', { name: 'Use one list' }).waitFor();
  await look(page, 'offer-on-phone');
  await press('Use one list');
  await sees(page.getByRole('dialog'), 'the next person');
  await press('Follow', page.getByRole('dialog'));
  await sees(page, 'Add and remove people there');
  await staysApart('first', 'copy');

  step('a follower gets its own layers back, with skipped days and an empty turn');
  await goTo(page, '/oncall/copy/edit');
  await field('Who is on call here').waitFor();
  await look(page, 'follower-editor');
  await remove('first');
  await field('Unit').selectOption('Days');
  await field('Sunday').first().check();
  await press('Add empty turn');
  await look(page, 'skip-days');
  await press('Save schedule');
  const stored = async () => (await call('ScheduleService/GetSchedule', { name: 'copy' })).schedule;
  await until('its own layers', async () => !(await stored()).follows);
  const [{ users, skipDays }] = (await stored()).layers;
  assert.deepEqual([users, skipDays], [[...PEOPLE.slice(1), 'fiona', 'anna', ''], ['WEEKDAY_SUNDAY']]);
});
