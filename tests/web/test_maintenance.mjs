// SPDX-License-Identifier: Apache-2.0
// On a phone, overlapping maintenance is booked, moved, extended, ended and corrected, and so is an outage. The pages, the
// status page, its CSV file and the subscribers' emails agree. The server lives through that day with a false clock.
import assert from 'node:assert/strict';
import { falseClock, setClock } from './false_clock.mjs';
import { formSteps } from './forms.mjs';
import { PHONE, goTo, look, receiver, sees, step, until, withServer } from './harness.mjs';
import { addHook } from './links.mjs';
import { mailbox } from './mailbox.mjs';

const today = new Date(),
  FIRST = Date.UTC(today.getUTCFullYear(), today.getUTCMonth() - 1),
  MONTH = new Date(FIRST).toISOString().slice(0, 7);
const field = (time) => `${MONTH}-15T${time}`,
  at = (time) => Date.parse(`${field(time)}Z`);

let server, page, form, hook, mail, siteUrl;
const call = (method, request) => server.call('ricardo', method, request);
const dialog = () => page.getByRole('dialog');
const closed = () => dialog().waitFor({ state: 'detached' });
const paged = (summary) => hook.take(({ kind, title }) => kind === 'alert' && title.includes(summary));
const stateOf = async (alertId) => (await call('AlertService/GetAlert', { alertId })).alert.state;
const trigger = async (service, summary, labels = []) =>
  (await call('AlertService/TriggerAlert', { service, signal: { summary, labels } })).alert.id;
const emailed = (pattern) => mail.takeEmail('shop@example.org', ({ text }) => pattern.test(text));

async function goOnTo(ms) {
  setClock(ms + 5000);
  await until('the server’s time to follow', async () => {
    const team = { name: 'clock', displayName: `Clock ${Math.random()}` };
    return Date.parse((await call('TeamService/UpdateTeam', { team })).team.updatedAt) > ms;
  });
  await page?.clock.setSystemTime(ms + 5000);
}

async function setUp() {
  await call('ProviderService/CreateProvider', { provider: mail.provider });
  await server.cli('ricardo', 'provider', 'create', 'hook', 'webhook', '--url', hook.url);
  await addHook(server, hook, 'ricardo');
  await server.addUser('dana', 'responder', 'Dana Novak');
  await server.apply({
    teams: [{ name: 'clock' }, { name: 'data', display_name: 'Data', members: ['dana'] }],
    policies: [{ name: 'p', display_name: 'Everything', steps: [{ users: ['ricardo'], wait: '12h' }] }],
    services: [
      { name: 'shop', display_name: 'Checkout', policy: 'p' },
      { name: 'db', display_name: 'Postgres', policy: 'p', team: 'data' },
      { name: 'edge', display_name: 'Load balancers', policy: 'p' },
    ],
    routes: [{ name: 'edge', service: 'shop', matchers: ['layer=edge'], to_service: 'edge' }],
    sites: [
      { name: 'status', display_name: 'Acme Status', url: siteUrl, groups: ['Shop', 'Search'], mail_provider: 'mail' },
    ],
  });
  for (const name of ['Shop', 'Search'])
    await call('SiteService/CreateSubscriber', {
      subscriber: { address: `${name.toLowerCase()}@example.org`, groups: [name] },
    });
}

async function bookAndMove() {
  await goTo(page, '/maintenance/new');
  await form.field('Title').fill('Upgrade');
  for (const name of ['Checkout', 'Postgres']) await form.pick('Services to silence', name);
  await form.field('Starts').fill(field('10:30'));
  await form.field('Ends').fill(field('11:00'));
  await form.field('Message').fill('x'.repeat(9000));
  await form.pick('Affected components', 'Shop');
  await sees(dialog(), /Alerts that a route sends to .Load balancers. still page/);
  await form.confirm('Schedule maintenance');
  await form.errorAt('Message', '8192');
  assert.equal((await call('MaintenanceService/ListMaintenances')).maintenances, undefined);
  await form.field('Message').fill('Checkout may be slow.');
  await look(page, 'maintenance-schedule');
  await form.confirm('Schedule maintenance');
  await emailed(/Upgrade.*10:30/s);

  await page.getByRole('link', { name: 'Upgrade' }).click();
  await form.press('Change times');
  await dialog().getByLabel('Starts').fill(field('10:15'));
  await form.confirm('Save times');
  await sees(page, /^10:15 to 11:00/);
  await emailed(/Upgrade.*10:15/s);
}

// Dana is in the team of Postgres, and may not announce.
async function bookOverlapping() {
  const hers = await server.open('dana', '/services/db', { viewport: PHONE }),
    { field: input, press, confirm } = formSteps(hers);
  await hers.clock.setSystemTime(at('10:01'));
  for (const [title, starts, ends] of [
    ['Reindex', '10:45', '11:45'],
    ['Vacuum', '20:00', '21:00'],
  ]) {
    await press('Schedule maintenance');
    await input('Title').fill(title);
    await input('Starts').fill(field(starts));
    if (title === 'Vacuum') {
      assert.equal(await input('Ends').inputValue(), field('21:00'));
      await input('Starts').fill(field('19:00'));
      assert.equal(await input('Ends').inputValue(), field('20:00'));
      await input('Services to silence').click();
      await sees(hers.getByRole('dialog'), 'No matching services');
      await input('Starts').fill(field(starts));
    }
    await input('Ends').fill(field(ends));
    if (title === 'Reindex') await sees(hers.getByRole('dialog'), /Upgrade, 10:15 to 11:00/);
    assert.equal(await input('Announce on the status page').count(), 0);
    await look(hers, `maintenance-${title.toLowerCase()}`);
    await confirm('Schedule maintenance');
    await hers.getByRole('region', { name: 'Scheduled' }).getByRole('link', { name: title }).waitFor();
  }
  await hers.getByRole('link', { name: 'Vacuum' }).click();
  await press('Cancel');
  await confirm('Cancel maintenance');
  await sees(hers, 'This maintenance does not exist');
  await goTo(hers, '/maintenance/upgrade');
  await sees(hers, 'Checkout may be slow.');
  assert.equal(await hers.getByRole('button', { name: 'Change times' }).count(), 0);
  await hers.close();
}

async function screensTellTheTruth() {
  await goTo(page, '/services');
  await sees(page.getByRole('row', { name: /Checkout/ }), 'In maintenance');
  await sees(page.getByRole('row', { name: /Postgres/ }), 'Until 11:45');
  await sees(page.getByRole('row', { name: /Load balancers/ }), 'Enabled');
  await look(page, 'maintenance-services');
  await goTo(page, '/services/shop');
  await sees(page, /In maintenance\s+until 11:00.*a route sends to .Load balancers. still page/s);
  await look(page, 'maintenance-banner');
  await form.press('Send test alert');
  await sees(dialog(), /It pages nobody now,\s+because of the maintenance .Upgrade/);
  await sees(dialog(), /If it is still open at 11:00/);
  await look(page, 'maintenance-test-alert');
  await form.confirm('Cancel');

  const held = [await trigger('shop', 'Cards fail'), await trigger('db', 'Replica lags')];
  await trigger('shop', 'Too many connections', [{ name: 'layer', value: 'edge' }]);
  await paged('Too many connections');
  await goTo(page, `/alerts/${held[0]}`);
  await page.getByRole('link', { name: 'View maintenance' }).click();
  await sees(page, 'It silences 2 open alerts');
  await look(page, 'maintenance-detail');
  return held;
}

async function extendAndEnd(held) {
  await goOnTo(at('10:55'));
  await goTo(page, '/maintenance');
  await sees(page.getByRole('row', { name: /Reindex/ }), 'In progress');
  await look(page, 'maintenance-list');
  await goTo(page, '/services/shop');
  await form.press('Extend');
  await form.confirm('+30 min');
  await call('MaintenanceService/UpdateMaintenance', { maintenance: { name: 'upgrade', includeOpenAlerts: true } });
  await form.confirm('Extend');
  await sees(dialog(), 'Someone else has changed this maintenance');
  await form.confirm('+1 h');
  await look(page, 'maintenance-extend');
  await form.confirm('Extend');
  await sees(page, 'In maintenance until 12:00');
  await emailed(/extended.*12:00/is);

  await goOnTo(at('11:30'));
  for (const id of held) assert.equal(await stateOf(id), 'ALERT_STATE_SILENCED');
  await form.press('End now');
  await sees(dialog(), /Reindex, 10:45 to 11:45/);
  await dialog().getByLabel('What customers read').fill('Checkout is fast again.');
  await look(page, 'maintenance-end');
  await form.confirm('End now');
  await paged('Cards fail');
  await emailed(/Checkout is fast again/);
  await page.getByText('In maintenance').waitFor({ state: 'detached' });
  assert.equal(await stateOf(held[1]), 'ALERT_STATE_SILENCED');
  await goOnTo(at('11:46'));
  await paged('Replica lags');
}

async function correct() {
  await goTo(page, '/maintenance/upgrade');
  await form.press('Schedule again');
  assert.equal(await page.getByRole('button', { name: 'Extend' }).count(), 0);
  assert.equal(await form.field('Message').inputValue(), 'Checkout may be slow.');
  await look(page, 'maintenance-again');
  await form.confirm('Cancel');
  await look(page, 'maintenance-ended');
  await form.press('Correct times');
  await dialog().getByLabel('Ends').fill(field('11:20'));
  await look(page, 'maintenance-correct');
  await form.confirm('Save times');
  await sees(page, /^10:15 to 11:20/);

  const post = (kind, body, states) => call('StatusService/PostStatus', { incidentId: 'INC-1', kind, body, states });
  await call('IncidentService/DeclareIncident', { title: 'Search is down', severity: 1, componentGroups: ['Search'] });
  await post('STATUS_KIND_ISSUE', 'Search is down.', { majorOutage: ['Search'] });
  await goOnTo(at('12:30'));
  await call('IncidentService/ChangeIncidentState', { incidentId: 'INC-1', to: 'INCIDENT_STATE_RESOLVED' });
  await post('STATUS_KIND_RESOLVED', 'Search works again.');
  await goTo(page, '/i/1?tab=customers');
  await form.press('Correct times');
  await dialog().getByLabel('Started').fill(field('11:10'));
  await dialog().getByLabel('Ended').fill(field('12:10'));
  await form.confirm('Save');
  await closed();
}

async function compare() {
  const customer = await server.stranger({ baseURL: siteUrl, viewport: PHONE });
  const read = (path) => customer.evaluate(async (url) => (await fetch(url)).text(), path);
  await customer.goto('/api/v2/status.json');
  await until('the corrected figures', async () => {
    const rows = (await read('/uptime.csv')).split(/\r?\n/).map((line) => line.split(','));
    const seconds = (name) => rows.find((row) => row[0] === MONTH && row[1] === name).slice(3, 6);
    assert.deepEqual([seconds('Shop'), seconds('Search')].join(' '), '0,0,3900 3600,0,0');
    return true;
  });
  const entries = JSON.parse(await read('/api/v2/scheduled-maintenances.json')).scheduled_maintenances;
  assert.deepEqual(
    entries.map((one) => [one.name, Date.parse(one.scheduled_for), Date.parse(one.scheduled_until)]),
    [['Upgrade', at('10:15'), at('11:20')]],
  );
  await customer.goto(`/history/${MONTH}`);
  await sees(customer, /1 h 5 min/);
  await sees(customer, /Major outage for 1 h/);
  await look(customer, 'maintenance-history');

  await mail.takeEmail('search@example.org', ({ text }) => text.includes('Search works again.'));
  const about = (to) => mail.emails.filter((email) => email.to === to).map(({ text }) => text);
  assert.doesNotMatch(about('search@example.org').join(), /Upgrade/);
  assert.doesNotMatch(about('shop@example.org').join(), /Search|Reindex|Vacuum/);
  const others = hook.messages.filter(({ kind, alert }) => kind === 'alert' && alert.service);
  assert.deepEqual(others, []);
}

async function silences() {
  await goTo(page, '/silences/new');
  await form.field('Name').fill('Balancers');
  await form.press('Add condition');
  await form.field('Label 1').fill('host');
  await form.field('Value 1').fill('lb-*');
  await sees(page, 'host=lb-* compares literally');
  await look(page, 'silence-wildcard');
  await form.field('Operator 1').selectOption('matches regex');
  await form.field('Value 1').fill('lb-.*');
  await page.getByRole('status').getByText('The matcher').waitFor({ state: 'detached' });

  const silence = { name: 'all', displayName: 'Rack move', service: 'edge', endsAt: new Date(at('13:00')) };
  await call('SilenceService/CreateSilence', { silence });
  await goTo(page, '/services');
  await sees(page.getByRole('row', { name: /Load balancers/ }), 'Silenced');
  await goTo(page, '/services/edge');
  await sees(page, 'Silenced until 13:00');
}

async function correctDaysLater() {
  await goOnTo(at('13:30') + 3 * 86_400_000);
  await goTo(page, '/maintenance/upgrade');
  await form.press('Correct times');
  await dialog().getByLabel('Ends').fill(field('11:25'));
  await form.confirm('Save times');
  await sees(page, /10:15 to 11:25/);
}

setClock(FIRST - 3_600_000);
Object.assign(process.env, falseClock);
await withServer(async (started) => {
  [server, hook, mail] = [started, await receiver(), await mailbox()];
  siteUrl = server.output.match(/http:\/\/status\.localhost:\d+/)[0];
  await setUp(); // with the false clock, for Dana's certificate
  for (const name of Object.keys(falseClock)) delete process.env[name];
  await goOnTo(at('10:00'));
  page = await server.open('ricardo', '/', { viewport: PHONE });
  await page.clock.setSystemTime(at('10:00'));
  form = formSteps(page);

  step('one dialog books work for two services and announces it, and it is moved');
  await bookAndMove();
  step('a team books its own service, is told of the overlap, and cancels another window');
  await bookOverlapping();
  step('every screen says who is paged');
  await goOnTo(at('10:20'));
  const held = await screensTellTheTruth();
  step('extending and ending act on both services and on customers, and the overlapping window runs on');
  await extendAndEnd(held);
  step('the work and an outage are corrected afterwards');
  await correct();
  step('the status page, its files and the emails agree');
  await compare();
  step('a silence warns of a wildcard, and its service does not read as paging');
  await silences();
  step('announced work can still be corrected three days later');
  await correctDaysLater();
});
