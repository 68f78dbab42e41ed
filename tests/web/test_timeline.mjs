// SPDX-License-Identifier: Apache-2.0
// A team's timeline on a desktop, a phone and the command line; handoff notes, reminders, and reordering.
import assert from 'node:assert/strict';
import { acceptWarnings } from './forms.mjs';
import { DESK, goTo, look, PHONE, sees, step, until, withServer } from './harness.mjs';
import { mailbox } from './mailbox.mjs';

const DAY = 86_400_000,
  START = Date.now();
const day = (n) => new Date(START + n * DAY).toISOString().slice(0, 10);
const press = (scope, name) => scope.getByRole('button', { name, exact: true }).first().click();
const region = (page, name) => page.getByRole('region', { name });
const shift = (page, lane, name) => page.getByRole('group', { name: lane }).getByRole('button', { name }).first();
const PEOPLE = {
  maria: 'Maria Keller',
  dana: 'Dana Novak',
  blake: 'Blake Turner',
  priya: 'Priya Nair',
  tomas: 'Tomas Berg',
};

async function setUp(server, mail) {
  const call = (method, request, user = 'ricardo') => server.call(user, method, request);
  await call('ProviderService/CreateProvider', { provider: { ...mail.provider, name: 'mail' } });
  for (const [name, displayName] of Object.entries(PEOPLE)) {
    await server.addUser(name, 'responder', displayName);
    await call('UserService/UpdateUser', { user: { name, timeZone: 'UTC' }, updateMask: 'timeZone' });
    const address = `${name}@example.org`;
    const { contact } = await call('ContactService/CreateContact', {
      contact: { user: name, channel: 'CHANNEL_EMAIL', address },
    });
    const { subject } = await mail.takeEmail(address, (one) => /code is/.test(one.subject));
    await call('ContactService/VerifyContact', { contactId: contact.id, code: subject.slice(-6) });
  }
  await call('TeamService/CreateTeam', {
    team: { name: 'platform', displayName: 'Platform', members: Object.keys(PEOPLE) },
  });
  const layer = (users, more) => ({
    users,
    unit: 'TURN_UNIT_DAY',
    length: 4,
    firstHandover: `${day(-1)}T09:00`,
    ...more,
  });
  const create = (name, displayName, layers, more) =>
    call('ScheduleService/CreateSchedule', { schedule: { name, displayName, timeZone: 'UTC', layers, ...more } });
  await create('first', 'Primary', [layer(['maria', 'tomas', 'blake'])], { ownerTeam: 'platform', notices: true });
  await create('backup', 'Secondary', [layer(['blake', 'dana', 'priya'])], { ownerTeam: 'platform' });
  await create('sun', 'Follow the sun', [
    layer(['tomas'], { name: 'Asia' }),
    layer(['maria'], { name: 'Europe', hours: [{ starts: '08:00', ends: '16:00' }] }),
    layer(['priya'], { name: 'America', hours: [{ starts: '11:00', ends: '19:00' }] }),
  ]);
  await server.cli('ricardo', 'policy', 'create', 'web', '--step', 'schedule:first 5m', '--step', 'schedule:backup');
  await server.cli('ricardo', 'service', 'create', 'checkout', '--policy', 'web', '--display', 'Checkout');
  await call(
    'ScheduleService/RequestTimeOff',
    { startsAt: `${day(5)}T00:00:00Z`, endsAt: `${day(9)}T00:00:00Z` },
    'dana',
  );
  await call('ScheduleService/CreateOverride', {
    override: {
      schedule: 'first',
      user: 'priya',
      insteadOf: 'blake',
      startsAt: `${day(8)}T09:00:00Z`,
      endsAt: `${day(10)}T09:00:00Z`,
    },
  });
  await call('HolidayCalendarService/CreateHolidayCalendar', {
    holidayCalendar: { name: 'days', teams: ['platform'], holidays: [{ date: day(2), name: 'Founders Day' }] },
  });
  return call;
}

async function timeline({ server, dana, call }) {
  await goTo(dana, '/oncall');
  await sees(dana, 'Platform on-call');
  await sees(dana, 'After 5 minutes');
  assert.deepEqual(await region(dana, 'Timeline').getByRole('link').allInnerTexts(), ['Primary', 'Secondary']);
  await sees(region(dana, 'Timeline'), 'Founders Day');
  await sees(region(dana, 'Timeline'), 'Own backup');
  await shift(dana, 'Primary', /Priya Nair.*Override/).waitFor();
  await look(dana, 'timeline');

  step('the timeline is one tab stop, in which the arrow keys move');
  const focused = () => dana.evaluate(() => document.activeElement.title);
  async function after(...keys) {
    for (const key of keys) await dana.keyboard.press(key);
    return focused();
  }
  await dana.getByRole('radio', { name: '3 weeks' }).focus();
  assert.match(await after('Tab'), /Maria Keller.: Now/);
  assert.match(await after('ArrowRight'), /Tomas Berg/);
  assert.match(await after('ArrowDown'), /Dana Novak/);
  await after('Tab');
  assert.equal(await region(dana, 'Timeline').locator(':focus').count(), 0);
  assert.match(await after('Shift+Tab'), /Dana Novak/);
  assert.match(await after('ArrowUp', 'ArrowLeft'), /Maria Keller/);

  step('a shift that needs cover is listed once');
  await sees(region(dana, 'Cover requests'), 'You asked everyone');
  assert.equal(await region(dana, 'Conflicts').getByText('Cover requested').count(), 0);

  step('her own shift offers cover for the days off, and names who is free');
  await shift(dana, 'Secondary', /Dana Novak.*Conflict: Time off/).click();
  await sees(dana.getByRole('group', { name: 'Suggestions' }), 'Blake Turner');
  await look(dana, 'timeline-shift');
  await dana.getByRole('radio', { name: 'Request cover' }).check();
  assert.equal(await dana.getByRole('dialog').getByLabel('From').inputValue(), `${day(5)}T00:00`);
  await dana.keyboard.press('Escape');

  step("a colleague's shift can be swapped or overridden");
  await shift(dana, 'Secondary', /Priya Nair.*Own backup/).click();
  await dana.getByRole('radio', { name: 'Swap' }).check();
  assert.equal(await dana.getByLabel('Swap with').inputValue(), 'priya');
  await dana.keyboard.press('Escape');
  await shift(dana, 'Secondary', /Priya Nair.*Own backup/).click();
  await dana.getByRole('radio', { name: 'Override' }).check();
  await dana.getByRole('button', { name: 'Save override' }).waitFor();
  await dana.keyboard.press('Escape');

  step('ranges, Today, and all schedules');
  const title = region(dana, 'Timeline').getByRole('heading', { level: 2 }),
    first = await title.innerText();
  await press(dana, 'Later');
  await until('a later period', async () => (await title.innerText()) !== first);
  await press(dana, 'Today');
  await until('the first period', async () => (await title.innerText()) === first);
  await dana.getByLabel('Team').selectOption('All schedules');
  await sees(dana, /On call now: .*Maria Keller. in Primary/);
  await dana.getByRole('radio', { name: 'Day' }).check();
  await sees(region(dana, 'Timeline'), '21:00');
  await press(dana, 'Later'); // a new schedule has no past, and today's shift may be over
  await shift(dana, 'Follow the sun', /Priya Nair/).waitFor();
  await look(dana, 'timeline-day');

  step('a phone lists the shifts by day, with names');
  await dana.setViewportSize(PHONE);
  await goTo(dana, '/oncall');
  await region(dana, 'Timeline')
    .getByRole('button', { name: /Dana Novak.*Time off/ })
    .click();
  await dana.getByRole('dialog', { name: 'Change shift' }).waitFor();
  await dana.keyboard.press('Escape');
  await goTo(dana, '/oncall/sun');
  await region(dana, 'Calendar').getByText('Priya Nair').first().waitFor();
  await look(dana, 'follow-the-sun');
  await dana.setViewportSize(DESK);

  step('the command line shows the same');
  const text = await server.cli('dana', 'oncall', 'timeline', '--team', 'platform');
  console.log(text);
  for (const part of [
    /FROM +first +backup/,
    /priya \(override\)/,
    /09:00 +tomas +dana\n.*00:00 +tomas +dana \(conflict\)/,
    /their own backup/,
    /Time off/,
    /Founders Day/,
  ])
    assert.match(text, part);
  assert.doesNotMatch(text, /\bsun\b/);
  const { lanes } = await call('ShiftService/GetTeamTimeline', { user: 'dana' });
  assert.deepEqual(
    lanes.map((lane) => lane.schedule),
    ['backup'],
  );
}

async function handoff({ server, mail, dana, call }) {
  const trigger = (summary) => call('AlertService/TriggerAlert', { service: 'checkout', signal: { summary } });
  await trigger('Disk is 91% full');
  await trigger('Payments are slow');
  await call('AlertService/SnoozeAlert', { alertId: 'ALT-1', duration: '7200s' }, 'maria');
  await call('AlertService/AcknowledgeAlert', { alertId: 'ALT-2' }, 'maria');
  await server.cli(
    'maria',
    'silence',
    'create',
    'deploy',
    '--service',
    'checkout',
    '--until',
    '3h',
    '--display',
    'Deploy',
  );
  assert.match(await server.cli('maria', 'oncall', 'note', 'first', 'The failover is pending.'), /goes to tomas/);

  await goTo(dana, '/oncall');
  await shift(dana, 'Primary', /Maria Keller/).click();
  await sees(dana.getByRole('dialog'), /Dana Novak. would be on call .* instead of .Maria Keller/);
  await acceptWarnings(dana);
  await press(dana, 'Save override');
  const email = await mail.takeEmail('dana@example.org', (one) => one.subject === 'You are on call for Primary');
  console.log(email.body);
  for (const part of [
    /Until: .* UTC/,
    /Note from Maria Keller/,
    /failover is pending/,
    /Payments are slow/,
    /91% full \(by Maria/,
    /Checkout: Deploy/,
  ])
    assert.match(email.body, part);
  const preview = await server.stranger({ viewport: PHONE });
  await preview.setContent(email.html);
  await look(preview, 'email-handoff');

  const card = region(dana, 'Handoff of Primary');
  await sees(card, 'The failover is pending.');
  await card.getByText('1 open alert, 1 snoozed alert').click();
  await sees(card, /Snoozed by .Maria Keller/);
  await press(card, 'Leave a note');
  await dana.getByLabel('What should the next person know?').fill('The failover is done.');
  await press(dana, 'Save note');
  await sees(card, 'The failover is done.');
  await server.cli('dana', 'incident', 'declare', 'Refunds fail');
  await sees(card, /Refunds fail/);
  await look(dana, 'handoff');
  const text = await server.cli('tomas', 'oncall', 'handoff', 'first');
  console.log(text);
  assert.match(
    text,
    /for this shift\s+maria +The failover is pending[^]*next shift\s+dana +The failover is done[^]*Refunds fail[^]*ALT-2[^]*ALT-1[^]*Deploy/,
  );
  await server.cli('dana', 'oncall', 'delete-note', 'first');
  await card.getByRole('button', { name: 'Leave a note' }).waitFor();
}

async function reminders({ server, dana }) {
  await goTo(dana, '/me');
  const card = region(dana, 'Shift reminders');
  await press(card, 'Add reminder');
  await sees(card, '1 day before');
  assert.match(await server.cli('dana', 'user', 'profile', 'dana', '--remind', '2d,90m'), /2d, 90m/);
  await sees(card, '90 minutes before');
  await look(dana, 'reminders');
  await press(card, 'Remove the reminder 2 days before');
  await until('the export', async () => /shift_reminders: \[90m\]/.test(await server.cli('ricardo', 'export')));
  await server.apply({ users: [{ name: 'dana', display_name: 'Dana N.', time_zone: 'UTC' }] });
  assert.match(await server.cli('ricardo', 'export'), /shift_reminders: \[90m\]/);
  await server.cli('dana', 'user', 'profile', 'dana', '--remind', 'never');
  await sees(card, 'No reminders');
}

async function reordering({ server, admin, call }) {
  await goTo(admin, '/policies/web');
  const grip = (name) => admin.getByRole('button', { name: `Reorder ${name}`, exact: true });
  await press(admin, 'Add step');
  await admin.getByLabel('Who to page').last().fill('Tomas');
  await admin.getByRole('option', { name: 'Tomas' }).first().click();
  await admin.getByLabel('Who to page').last().blur();
  await grip('step 3').dragTo(grip('step 1'));
  await grip('step 2').press('ArrowDown');
  await until('the focus follows', () => grip('step 3').evaluate((button) => button === document.activeElement));
  await look(admin, 'policy-order');
  await acceptWarnings(admin);
  await press(admin, 'Save escalation policy');
  await admin.waitForURL('/policies');
  const { policy } = await call('PolicyService/GetPolicy', { name: 'web' });
  assert.deepEqual(
    policy.steps.map((one) => (one.users ?? one.schedules)[0]),
    ['tomas', 'backup', 'first'],
  );

  step('layers are reordered, and get their own time zone');
  await goTo(admin, '/oncall/sun/edit');
  await admin.getByLabel('Layer time zone').last().fill('America/New_York');
  await grip('layer 3').press('ArrowUp');
  await look(admin, 'layers');
  await press(admin, 'Save schedule');
  await admin.waitForURL('/oncall/sun');
  const layers = async () =>
    (await call('ScheduleService/GetSchedule', { name: 'sun' })).schedule.layers.map(
      ({ name, timeZone = '' }) => name + timeZone,
    );
  assert.deepEqual(await layers(), ['Asia', 'AmericaAmerica/New_York', 'Europe']);
  const update = (...flags) => server.cli('ricardo', 'schedule', 'update', 'sun', ...flags);
  await update('--layer', 'Asia', '--layer-timezone', 'asia/tokyo');
  await update('--layer', 'Asia', '--user', 'blake');
  await update('--layer', 'America', '--layer-timezone', 'none');
  assert.deepEqual(await layers(), ['AsiaAsia/Tokyo', 'America', 'Europe']);
}

await withServer(async (server) => {
  const mail = await mailbox(),
    call = await setUp(server, mail);
  const context = { server, mail, call, admin: await server.login(), dana: await server.open('dana', '/') };
  for (const [title, part] of Object.entries({
    "the timeline opens with the viewer's team": timeline,
    'a handoff has the note, the alerts and the silences': handoff,
    'reminders are chosen in the profile': reminders,
    'steps are reordered by dragging and with the keyboard': reordering,
  })) {
    step(title);
    await part(context);
  }
});
