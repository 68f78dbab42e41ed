// SPDX-License-Identifier: Apache-2.0
// A manager adds holidays and exports last month's on-call hours. The server lives through that month with a false clock.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { formSteps } from './forms.mjs';
import { goTo, look, receiver, sees, step, until, withServer } from './harness.mjs';

const MINUTE = 60_000,
  HOUR = 60 * MINUTE,
  DAY = 24 * HOUR;
const today = new Date(),
  monthStart = (offset) => Date.UTC(today.getUTCFullYear(), today.getUTCMonth() + offset);
const FIRST = monthStart(-1),
  DAYS = (monthStart(0) - FIRST) / DAY;
const date = (day) => new Date(FIRST + (day - 1) * DAY).toISOString().slice(0, 10);
const KOLKATA = 5.5 * HOUR; // Blake's zone, which never changes its clocks

const clockFile = `${fs.mkdtempSync(`${tmpdir()}/wf-clock-`)}/offset`;
process.on('exit', () => fs.rmSync(clockFile.replace(/offset$/, ''), { recursive: true }));
function setClock(ms) {
  const seconds = Math.round((ms - Date.now()) / 1000);
  fs.writeFileSync(`${clockFile}.new`, `${seconds < 0 ? '' : '+'}${seconds}\n`);
  fs.renameSync(`${clockFile}.new`, clockFile);
}
const falseClock = {
  LD_PRELOAD: fs
    .readdirSync('/usr/lib')
    .map((folder) => `/usr/lib/${folder}/faketime/libfaketimeMT.so.1`)
    .find(fs.existsSync),
  FAKETIME_TIMESTAMP_FILE: clockFile,
  FAKETIME_NO_CACHE: '1',
  FAKETIME_DONT_FAKE_MONOTONIC: '1',
  FAKETIME_FORCE_MONOTONIC_FIX: '0',
};

// Weekday, night, weekend, holiday and total hours of somebody who was on call in these local hours of the month.
function expected(isOnCall) {
  const hours = [0, 0, 0, 0, 0];
  for (let half = 0; half < DAYS * 48; half++) {
    const time = new Date(FIRST + (half * HOUR) / 2),
      [day, hour] = [time.getUTCDate(), time.getUTCHours()];
    if (!isOnCall(+time)) continue;
    hours[[10, 11, 20].includes(day) ? 3 : time.getUTCDay() % 6 === 0 ? 2 : +(hour >= 22 || hour < 7)] += 0.5;
    hours[4] += 0.5;
  }
  return hours.map((sum) => sum.toFixed(2)).join();
}

async function lastMonth(server) {
  const call = (method, request) => server.call('ricardo', method, request);
  const pages = await receiver();
  const layers = (users) => [{ users, unit: 'day', length: 15, first_handover: `${date(1)}T00:00` }];
  await server.apply({
    users: [
      { name: 'dana', display_name: 'Dana Nováková', time_zone: 'UTC' },
      { name: 'blake', display_name: '=Blake, Turner', time_zone: 'Asia/Kolkata' },
    ],
    providers: [{ name: 'hook', channel: 'webhook', url: pages.url }],
    teams: [{ name: 'platform', display_name: 'Platform', members: ['dana', 'blake'] }],
    schedules: [
      { name: 'primary', display_name: 'Primary', owner_team: 'platform', time_zone: 'UTC', layers: layers(['dana']) },
      {
        name: 'secondary',
        display_name: 'Secondary',
        owner_team: 'platform',
        time_zone: 'UTC',
        layers: layers(['blake', 'dana', 'dana']),
      },
    ],
    policies: [{ name: 'checkout', steps: [{ schedules: ['primary'], wait: '1h' }] }],
    services: [{ name: 'checkout', display_name: 'Checkout', team: 'platform', policy: 'checkout' }],
  });
  await server.addUser('dana', 'responder', 'Dana Nováková');
  const { contact } = await server.call('dana', 'ContactService/CreateContact', {
    contact: { channel: 'CHANNEL_WEBHOOK', address: 'dana' },
  });
  const [code] = /\b\d{6}\b/.exec((await pages.take('code')).text);
  await server.call('dana', 'ContactService/VerifyContact', { contactId: contact.id, code });

  async function goOnTo(ms) {
    setClock(ms);
    await until('the cluster’s time to follow', async () => {
      const { team } = await call('TeamService/UpdateTeam', {
        team: { name: 'platform', displayName: `P${Math.random()}` },
      });
      return Date.parse(team.updatedAt) > ms - 5000;
    });
  }
  for (const [after, summary, noAction] of [
    [14 * DAY + 3 * HOUR, 'Checkout 5xx rate above 30%', false],
    [14 * DAY + 3 * HOUR + 10 * MINUTE, 'Queue depth above 10,000', false],
    [16 * DAY + 2 * HOUR, 'Disk 90% full on db-7', true],
    [17 * DAY + 14 * HOUR, 'Cards are declined', false],
  ]) {
    await goOnTo(FIRST + after);
    const { alert } = await call('AlertService/TriggerAlert', { service: 'checkout', signal: { summary } });
    await pages.take('alert');
    await until('the page to count', async () => {
      const { lines } = await call('AlertService/ProveAlert', { alertId: alert.id });
      return lines.some(({ record }) => record.notifications);
    });
    await server.call('dana', 'AlertService/AcknowledgeAlert', { alertId: alert.id });
    await server.call('dana', 'AlertService/AddAlertNote', { alertId: alert.id, text: 'Rolled back' });
    await server.call('dana', 'AlertService/ResolveAlert', { alertId: alert.id, noAction });
  }
  await goOnTo(Date.now());
  await call('TeamService/UpdateTeam', { team: { name: 'platform', displayName: 'Platform' } });
}

async function addHolidays(server, page) {
  const { field, press, submit } = formSteps(page);
  const compact = (day) => date(day).replaceAll('-', '');
  const file = (text) => ({ name: 'holidays.ics', mimeType: 'text/calendar', buffer: Buffer.from(text) });
  const event = (...lines) => ['BEGIN:VEVENT', ...lines, 'END:VEVENT'];
  await page.getByRole('link', { name: 'Add holidays' }).click();
  await field('Name').fill('Company holidays');
  await field('Holidays').setInputFiles(file('<html>Not found</html>'));
  await sees(page, /the file is a web page/i);
  await field('Holidays').setInputFiles(
    file(
      [
        'BEGIN:VCALENDAR',
        ...event('SUMMARY:Festival', `DTSTART;VALUE=DATE:${compact(10)}`, 'DURATION:P2D', 'RRULE:FREQ=YEARLY;COUNT=3'),
        ...event('SUMMARY:Mother’s Day', `DTSTART;VALUE=DATE:${compact(5)}`, 'DESCRIPTION:Observance'),
        'END:VCALENDAR',
      ].join('\r\n'),
    ),
  );
  await sees(page, 'Added 3 holidays');
  await sees(page, 'Observances are not days off');
  await look(page, 'holidays-import');
  await field('Holidays to add').fill(`${date(20)} Company day`);
  await press('Add');
  await sees(page, 'Added 1 holiday.');
  // Saving does not lose typed lines: it stops at a wrong line, and adds the others.
  await field('Holidays to add').fill('01/02/2020 Typed');
  await press('Create holiday calendar');
  await sees(page, 'Not saved yet');
  await field('Holidays to add').fill(`${today.getUTCFullYear() + 1}-06-01 Typed`);
  await submit('Create holiday calendar', '/holidays');
  await sees(page, '5 holidays');
  await look(page, 'holidays');
  assert.match(await server.cli('ricardo', 'export'), /holiday_calendars:[^]*teams: \[platform\][^]*Company day/);
}

async function exportMonth(server, page) {
  const { press, field, pick } = formSteps(page);
  async function exported() {
    const [download] = await Promise.all([page.waitForEvent('download'), press('Export CSV')]);
    assert.equal(download.suggestedFilename(), `on-call-hours-${date(1)}-to-${date(DAYS)}.csv`);
    return fs.readFileSync(await download.path(), 'utf8');
  }
  const period = `${date(1)},${date(DAYS)}`;
  // Blake's shift is the first 15 days in UTC. Before it, Dana was on call. Her two schedules count once.
  const blake = expected((local) => local - KOLKATA >= FIRST && local - KOLKATA < FIRST + 15 * DAY);
  const csv = [
    '\ufeffuser,name,time_zone,start_date,end_date,weekday_hours,night_hours,weekend_hours,holiday_hours,total_hours,interruptions,wake_ups',
    `dana,Dana Nováková,UTC,${period},${expected(() => true)},3,2`,
    `blake,"'=Blake, Turner",Asia/Kolkata,${period},${blake},0,0`,
    '',
  ].join('\n');

  await page.getByRole('link', { name: 'Reports' }).first().click();
  await page.getByRole('link', { name: 'On-call hours' }).first().click();
  await press('Wake-ups of Dana Nováková: 2');
  await sees(page, /was woken twice\s+on 2 nights/);
  await sees(page, 'and 1 more');
  await sees(page, 'No action needed');
  await look(page, 'hours');
  await press('All 3 interruptions');
  await sees(page, 'Cards are declined');
  assert.equal(await exported(), csv);

  step('deleting a schedule and offboarding a person leave the month as it was');
  await server.cli('ricardo', 'schedule', 'delete', 'secondary', '-y');
  await server.call('ricardo', 'AccessService/RevokeRole', { name: 'blake', successor: 'ricardo' });
  await page.reload();
  await sees(page, '=Blake, Turner');
  assert.equal(await exported(), csv);
  assert.equal(
    await server.cli('ricardo', 'report', 'hours', '--month', date(1).slice(0, 7), '--csv'),
    csv.slice(1, -1),
  );

  step('the export follows the filters and the rules');
  await pick('Schedules', 'Secondary (deleted)');
  await sees(page, '2 people, 1 schedule');
  assert.match(await exported(), new RegExp(`\\ndana,.*,${expected((time) => time >= FIRST + 15 * DAY)},2,1\\n`));
  await press('Edit rules');
  await field('Night ends').fill('01:00');
  await field('One time zone for everybody').fill('Mars/Olympus');
  await page.keyboard.press('Tab');
  await sees(page, /no time zone/);
  await look(page, 'hours-rules');
  await field('One time zone for everybody').fill('');
  await page.getByRole('dialog').getByRole('button', { name: 'Close' }).click();
  await sees(page, 'Nobody was woken');
  assert.match(await exported(), /\ndana,.*,2,0\n/);
}

async function repeatMonthly(server, page) {
  const { field, pick, press, submit } = formSteps(page);
  async function secondTuesday() {
    await field('Repeat monthly').selectOption('second');
    await field('Day of the month').selectOption('tuesday');
    await field('Time of day').fill('22:00');
    await field('Until').fill('02:00');
  }
  await goTo(page, '/silences/new');
  await field('Name').fill('Patches');
  await pick('Service', 'Checkout');
  await secondTuesday();
  await look(page, 'monthly-silence');
  await press('Create silence');
  await sees(page.getByRole('dialog'), 'will wake nobody');
  await submit('Save anyway', '/silences');
  await sees(page, 'Second Tuesday of each month');
  const { silence } = await server.call('ricardo', 'SilenceService/GetSilence', { name: 'patches' });
  assert.deepEqual(
    [silence.monthly, silence.hours, silence.endsAt],
    ['second tuesday', [{ starts: '22:00', ends: '02:00' }], undefined],
  );

  await goTo(page, '/maintenance/new');
  await field('Title').fill('Patches');
  await field('Message').fill('Checkout may be slow.');
  await secondTuesday();
  await look(page, 'monthly-maintenance');
  await formSteps(page).confirm('Schedule maintenance');
  await sees(page, 'Second Tuesday of each month');

  await press('Schedule maintenance');
  await field('Title').fill('Backups');
  await field('Message').fill('Search may be slow.');
  await field('Repeat weekly').selectOption('On these days');
  await look(page, 'weekly-maintenance');
  await formSteps(page).confirm('Schedule maintenance');
  await sees(page, 'Every Sat');
  await page.getByRole('link', { name: 'Backups' }).click();
  const next = await page.getByRole('region', { name: 'Window', exact: true }).locator('b').innerText();
  await press('Cancel');
  await formSteps(page).confirm('Cancel this window');
  await page.getByText(next, { exact: true }).first().waitFor({ state: 'detached' });
  await sees(page, 'Every Sat');
}

setClock(FIRST - DAY);
Object.assign(process.env, falseClock);
await withServer(async (server) => {
  step('a month goes by');
  await lastMonth(server);
  for (const name of Object.keys(falseClock)) delete process.env[name];
  const page = await server.open('ricardo', '/teams/platform');
  step('the team gets its holidays from a file and a typed line');
  await addHolidays(server, page);
  step('the month is exported');
  await exportMonth(server, page);
  step('a silence and maintenance repeat on the second Tuesday');
  await repeatMonthly(server, page);
});
