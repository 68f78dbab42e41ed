// SPDX-License-Identifier: Apache-2.0
// A server lives through two weeks with a false clock. Its manager reads Monday's emails, opens the review, and applies
// its proposal.
import assert from 'node:assert/strict';
import { tryScene } from './everywhere/dialogs.mjs';
import { press } from './everywhere/dialogs_scenes.mjs';
import { falseClock, setClock } from './false_clock.mjs';
import { look, PHONE, receiver, sees, step, takePictures, until, withServer } from './harness.mjs';
import { mailbox } from './mailbox.mjs';
import { submit } from './people.mjs';

const MINUTE = 60_000,
  HOUR = 60 * MINUTE,
  DAY = 24 * HOUR,
  WEEK = 7 * DAY;
const THIS_MONDAY = (Math.floor(Date.now() / DAY) - ((new Date().getUTCDay() + 6) % 7)) * DAY,
  LAST_MONDAY = THIS_MONDAY - WEEK;
const JOB = 'Backup job <b>late</b>';

async function setUp(server, phone, mail) {
  await server.addUser('ines', 'responder', 'Ines Costa');
  await server.addUser('jonas', 'responder', 'Jonas Weber');
  await server.addUser('monitor', 'responder', 'Lena Fischer');
  await server.call('ricardo', 'ProviderService/CreateProvider', { provider: mail.provider });
  await server.apply({
    providers: [{ name: 'phone', channel: 'webhook', url: phone.url }],
    teams: [{ name: 'platform', display_name: 'Platform', members: ['ines', 'jonas'] }],
    policies: ['ines', 'jonas', 'monitor'].map((name) => ({ name, steps: [{ users: [name], wait: '1h' }] })),
    services: [
      { name: 'db', display_name: 'Database', team: 'platform', policy: 'ines' },
      { name: 'checkout', display_name: 'Checkout', team: 'platform', policy: 'jonas' },
      { name: 'reports', display_name: 'Reporting', team: 'platform', policy: 'jonas' },
      { name: 'search', display_name: 'Search', policy: 'jonas', shadow: true },
      { name: 'wiki', display_name: 'Wiki', policy: 'monitor', shadow: true },
    ],
  });
  for (const [user, channel, address] of [
    ['ines', 'WEBHOOK', 'ines'],
    ['jonas', 'WEBHOOK', 'jonas'],
    ['ricardo', 'EMAIL', 'ricardo@example.org'],
  ]) {
    const { contact } = await server.call(user, 'ContactService/CreateContact', {
      contact: { channel: `CHANNEL_${channel}`, address },
    });
    const code = channel === 'EMAIL' ? mail.take(address, /\d{6}/) : /\d{6}/.exec((await phone.take('code')).text)[0];
    await server.call(user, 'ContactService/VerifyContact', { contactId: contact.id, code: await code });
  }
}

async function twoWeeks(server) {
  const call = (method, request) => server.call('ricardo', method, request);
  const keys = {};
  for (const service of ['db', 'checkout', 'reports', 'search', 'wiki'])
    keys[service] = await server.cli('ricardo', 'key', 'create', service, '-q');
  async function send(service, action, summary) {
    const payload = { summary, source: 'monitor', severity: 'error' };
    const body = JSON.stringify({ routing_key: keys[service], event_action: action, dedup_key: summary, payload });
    await until(
      'the event',
      async () => (await server.ask('ricardo', server.nodes[0], '/v2/enqueue', body)).status === 202,
    );
  }
  async function goOnTo(ms) {
    setClock(ms);
    await until('the cluster’s time to follow', async () => {
      const { policy } = await call('PolicyService/UpdatePolicy', {
        policy: { name: 'monitor', displayName: `P${Math.random()}` },
      });
      return Date.parse(policy.updatedAt) > ms - 5000;
    });
  }
  let pages = 0;
  const paged = (more) =>
    until(
      'the pages',
      async () => (await call('ReportService/GetPagerReport', { team: 'platform' })).total.pages === pages + more,
    ).then(() => (pages += more));
  async function fire(at, lasts, service, first, ...others) {
    await goOnTo(at);
    for (const summary of [first, ...others]) {
      await send(service, 'trigger', summary);
      if (summary === first) await paged(1);
    }
    // The rate limit holds the others back. After this jump, their message is a second interruption.
    if (others.length) await goOnTo(at + 90_000).then(() => paged(others.length));
    await goOnTo(at + lasts);
    for (const summary of [first, ...others]) await send(service, 'resolve', summary);
  }
  await fire(LAST_MONDAY - 2 * DAY + 3 * HOUR, 150_000, 'db', JOB);
  for (let day = 0; day < 4; day++) await fire(LAST_MONDAY + day * DAY + 3 * HOUR, 150_000, 'db', JOB);
  const replicas = Array.from({ length: 12 }, (_, i) => `Replica lag on db-${i + 1}`);
  await fire(LAST_MONDAY + 4 * DAY + 2 * HOUR, 40 * MINUTE, 'db', ...replicas);
  for (let hour = 10; hour < 15; hour++)
    await fire(LAST_MONDAY + 4 * DAY + hour * HOUR, 40_000, 'checkout', `Checkout latency (p99) is 1.${hour} s`);
  // A request counts for the team of the person whom it interrupts.
  await goOnTo(LAST_MONDAY + 4 * DAY + 16 * HOUR);
  const { alert } = await call('AlertService/CallPeople', { targets: ['jonas'], why: 'Please help' });
  await until('the request', async () => (await call('ReportService/GetPagerReport', {})).total.pages === pages + 1);
  await server.call('jonas', 'AlertService/AcknowledgeAlert', { alertId: alert.id });
  await call('AlertService/ResolveAlert', { alertId: alert.id });
  for (const day of [5, 6]) await fire(LAST_MONDAY + day * DAY + HOUR, 30 * MINUTE, 'reports', 'Export is slow');
  await goOnTo(THIS_MONDAY - HOUR);
  await send('search', 'trigger', 'Index is 20 minutes behind');
  await send('wiki', 'trigger', 'Wiki is down');
  await goOnTo(THIS_MONDAY + 8 * HOUR + MINUTE);
}

async function readEmail(server, mail, name, accepts) {
  const email = await mail.takeEmail('ricardo@example.org', accepts);
  const page = await server.stranger({ viewport: PHONE });
  await page.setContent(email.html);
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), PHONE.width);
  if (process.env.WF_PICTURES) await takePictures(page, `${process.env.WF_PICTURES}/${name}`);
  console.log(email.text);
  return { ...email, shown: await page.getByRole('main').innerText() };
}

setClock(LAST_MONDAY - WEEK);
Object.assign(process.env, falseClock);
await withServer(async (server) => {
  const mail = await mailbox();
  step('two weeks go by');
  await setUp(server, await receiver(), mail);
  await twoWeeks(server);
  for (const name of Object.keys(falseClock)) delete process.env[name];

  step('both emails name people and alerts');
  const monday = new Date(LAST_MONDAY).toISOString().slice(0, 10);
  const weekly = await readEmail(server, mail, 'weekly-email', ({ subject }) => subject.endsWith(monday));
  for (const text of [weekly.body, weekly.shown]) {
    assert.match(text, /7 disturbed nights \(up from 1\) and 14 interruptions[^]*Ines Costa had 5[^]*Jonas Weber/);
    assert.match(text, /"Backup job <b>late<\/b>" \(Database\) woke Ines Costa on 4 nights[^]*Export[^]*Replica/);
  }
  const shadow = await readEmail(server, mail, 'shadow-email', ({ body }) => body.includes('Wiki is down'));
  assert.match(shadow.shown, /Fix before going live[^]*Wiki is down[^]*Jonas Weber[^]*Index is 20 minutes behind/);

  step('the CLI has the same review');
  const printed = await server.cli('ricardo', 'report', 'review');
  console.log(printed);
  const commands = [...printed.matchAll(/watchfire ((?:route create|service update) .*)/g)].map(([, line]) => line);
  assert.equal(commands.length, 4);
  assert.match(
    commands[0],
    /^route create \S+ --service db --match 'source="monitor"' --match 'summary="Backup job <b>late<\/b>"' .* 5m --dry-run$/,
  );
  const wordsOf = (line) => [...line.matchAll(/'(.*?)'|\S+/g)].map(([word, quoted]) => quoted ?? word);
  for (const line of commands) await server.cli('ricardo', ...wordsOf(line));
  await server.cli('ricardo', ...wordsOf(commands[3].replace('--dry-run', '')));
  assert.match(
    await server.cli('ricardo', 'report', 'review'),
    /current settings of Checkout would have avoided all 5/,
  );

  step('the email’s link shows the email’s numbers, also in a browser in another time zone');
  setClock(Math.max(Date.now(), THIS_MONDAY + 9 * HOUR));
  const link = new URL(/http\S+\/reports\S+/.exec(weekly.body)[0]);
  const far = await server.open('ricardo', '/', { timezoneId: 'America/Los_Angeles' });
  await far.goto(link.pathname + link.search);
  const summary = far.getByRole('region', { name: 'Review' });
  await sees(summary, /On-call had .*?interruptions.*?\./.exec(weekly.body)[0]);
  await look(far, 'weekly-from-email');
  for (const [name, rows] of [
    ['14 interruptions', '14 of 14 interruptions'],
    ['7 nights', '7 of 7 nights'],
    ['1 night before', '1 of 1 night'],
  ]) {
    await summary.getByRole('link', { name }).click();
    await sees(far, rows);
    await far.goBack();
  }
  await far.getByRole('button', { name: 'Services of' }).click();
  await far.waitForURL((url) => !url.searchParams.has('owner'));
  await sees(summary, '14 interruptions');

  step('Reports opens with the review, whose numbers lead to their alerts');
  const page = await server.open('ricardo', '/reports');
  const first = page.getByRole('region', { name: 'What to fix first' }).getByRole('listitem').first();
  await sees(first, 'woke Ines Costa on 4 nights, and resolved itself within 3 minutes each time.');
  assert.equal(await page.getByText(/MTTA|Noisiest alerts/).count(), 0);
  await look(page, 'weekly-review');
  for (const [name, rows] of [
    ['4 nights', '4 of 4 nights'],
    ['1 interruption before', '1 of 1 interruption'],
  ]) {
    await first.getByRole('link', { name }).click();
    await sees(page, rows);
    await page.goBack();
  }

  step('somebody who cannot change the service is told whom to ask');
  const outsider = await server.open('monitor', '/reports');
  await sees(outsider.getByRole('region', { name: 'What to fix first' }), 'or an admin to make this change.');
  assert.equal(await outsider.getByRole('button', { name: 'Review this change' }).count(), 0);
  await look(outsider, 'weekly-whom-to-ask');

  step('the proposal survives a double click and a lost connection');
  const { pathname, search } = new URL(page.url());
  const scene = ['ProposalDialog', 'Make this alert wait', [pathname + search, press('Review this change')]];
  assert.deepEqual(await tryScene(await server.open('ricardo', '/alerts'), scene), []);

  step('the proposal is a route for that alert, and changes nothing until it is created');
  const routes = async () =>
    (await server.call('ricardo', 'RouteService/ListRoutes')).routes.filter(({ service }) => service === 'db');
  const dialog = page.getByRole('dialog');
  await first.getByRole('button', { name: 'Review this change' }).click();
  await sees(dialog, 'no other alert of Database is delayed');
  await look(page, 'weekly-proposal');
  assert.deepEqual(await routes(), []);
  await dialog.getByLabel('Wait before paging').fill('6');
  await submit(page, 'Create route');
  await sees(first, 'The current settings of Database would have avoided all 4 pages.');
  assert.deepEqual(
    (await routes()).map(({ waitBeforePaging }) => waitBeforePaging),
    ['360s'],
  );
  const db = await server.call('ricardo', 'ServiceService/GetService', { name: 'db' });
  assert.equal(db.service.waitBeforePaging, undefined);

  step('a proposal for the whole service says so');
  const second = page.getByRole('region', { name: 'What to fix first' }).getByRole('listitem').nth(1);
  await second.getByRole('button', { name: 'Review this change' }).click();
  await sees(dialog, 'This applies to all but critical alerts of Reporting');
  await look(page, 'weekly-support-hours');
  await submit(page, 'Change service');
  const { service } = await server.call('ricardo', 'ServiceService/GetService', { name: 'reports' });
  assert.deepEqual(
    [service.supportHours, service.timeZone, service.alwaysUrgentFrom],
    [[{ starts: '07:00', ends: '22:00' }], 'UTC', 'ALERT_SEVERITY_CRITICAL'],
  );

  step('the charts and tables of that week are under Trends');
  await page.getByRole('link', { name: 'Charts and tables for this period' }).click();
  await page.getByRole('region', { name: 'Noisiest alerts' }).waitFor();
  assert.equal(await page.getByLabel('First day').inputValue(), monday);
  await look(page, 'weekly-trends');
});
