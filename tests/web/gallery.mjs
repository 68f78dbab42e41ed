// SPDX-License-Identifier: Apache-2.0
// Takes pictures of each screen: empty, usual, without a connection, without a quorum, and overfull. It checks nothing: look at them.
//
//   WF_PICTURES=FOLDER src/web/build.sh --run node $PWD/tests/web/gallery.mjs [PATTERN]
//
// A pattern such as 'room-|-full' takes only the pictures whose names fit it.
import { once } from 'node:events';
import http from 'node:http';
import { sees, step, takePictures, until, visitor, withCluster } from './harness.mjs';
import { playOutage } from './outage.mjs';
import { screenPaths } from './routes.mjs';
import { DAY, HOUR, LONG, overfull, times, usual } from './setups.mjs';

const wanted = new RegExp(process.argv[2] ?? '');
const ARABIC = 'قاعدة البيانات لا تستجيب (primary)';
let pushed = '';
const server = http.createServer(async (request, answer) => {
  pushed += Buffer.concat(await request.toArray());
  answer.end('{"id": "1"}');
}).listen(0, '127.0.0.1');
await once(server, 'listening');

await withCluster(async (cluster) => {
  const [home, ...others] = cluster.nodes, url = await cluster.listenForOutsiders(home);
  const call = (method, request, user = 'ricardo') => cluster.call(user, method, request);
  const change = (incidentId, method, request) => call(`IncidentService/${method}`, { incidentId, ...request });
  const declare = async (title, more) => (await call('IncidentService/DeclareIncident', { title, severity: 'SEVERITY_SEV2', ...more })).incident.id;
  const tell = (incidentId, kind, body, title) => call('StatusService/PostStatus', { incidentId, kind: `STATUS_KIND_${kind}`, body, title, overrideFindings: true });
  const resolve = (id) => change(id, 'ChangeIncidentState', { to: 'INCIDENT_STATE_RESOLVED' });
  const trigger = async (service, summary, severity = 'CRITICAL', more = {}) =>
    (await call('AlertService/TriggerAlert', { service, signal: { summary, severity: `ALERT_SEVERITY_${severity}`, ...more } })).alert.id.slice(4);
  const cli = (...words) => cluster.cli('ricardo', ...words);

  const page = await cluster.open('ricardo', '/', { timezoneId: 'Europe/Berlin' });
  const customer = await cluster.stranger({ baseURL: url, ignoreHTTPSErrors: true, timezoneId: 'Europe/Berlin' });
  const visit = visitor(page);
  const picture = (of, name) => takePictures(of, `${process.env.WF_PICTURES}/${name}`).then(() => step(name));

  async function take(state, paths) {
    for (const [screen, path] of Object.entries(paths)) {
      const name = `${screen}-${state}`;
      if (!wanted.test(name)) continue;
      if (screen.startsWith('site')) {
        await until(path, async () => (await customer.goto(path)).ok());
        await customer.evaluate((part) => part && document.querySelector(part).scrollIntoView(), screen === 'sitegroups' && '.components');
        await picture(customer, name);
        continue;
      }
      await visit(path);
      if (state === 'offline') await page.context().setOffline(true).then(() => sees(page, 'No connection, as of'));
      await picture(page, name);
      if (state === 'offline') await page.context().setOffline(false).then(() => page.locator('.outage').waitFor({ state: 'detached' }));
    }
  }
  const lists = Object.fromEntries(screenPaths.filter((path) => !path.includes('*')).map((path) => [path.slice(1).replaceAll('/', '_') || 'dashboard', path]));
  const site = (story) => ({ site: '/', sitestory: `/incidents/${story}`, sitehistory: '/history', siteform: '/subscribe' });
  const incident = (n, over) => ({ room: `/i/${n}`, brief: `/i/${n}/brief`, review: `/i/${over}/review` });

  await cli('site', 'create', 'status', url, '--display', 'Platform status', '--group', 'Production,Development', '--webhooks');
  await take('empty', { ...lists, site: '/', sitehistory: '/history' });

  await playOutage(cluster, () => take('empty', { room: '/i/1', brief: '/i/1/brief' }));
  await cluster.apply(usual(`http://127.0.0.1:${server.address().port}`));
  await cli('schedule', 'create', 'bare', '--user', 'chris', '--zone', 'UTC', '--every', 'week', '--since', '2099-01-01T00:00');
  const over = await declare('Git pushes time out', { componentGroups: ['Development'] });
  await tell(over, 'ISSUE', 'Pushes to Git time out. We are working on it.');
  await resolve(over);
  const bare = await trigger('cron', 'A job is late', 'WARNING');
  await take('empty', { review: '/i/2/review', schedule: '/oncall/bare', service: '/services/cron', alert: `/alerts/${bare}` });
  await cli('schedule', 'delete', 'bare', '-y');

  const write = (incidentId, text) => call('PostmortemService/UpdatePostmortem', { postmortem: { incidentId, apology: text, whatHappened: text }, updateMask: 'apology,whatHappened' });
  const plan = (name, title, days, groups) => cli('maintenance', 'create', name, '--title', title, '--group', groups, '--text', 'Writes may be slow.',
    '--from', new Date(Date.now() + days * DAY).toISOString(), '--until', new Date(Date.now() + days * DAY + 2 * HOUR).toISOString());
  await write(over, 'We are sorry. For an hour you could not deploy, because one disk of the Git servers was full.');
  await plan('db', 'Database upgrade', 3, 'Production');
  await call('VitalService/CreateVital', { vital: { name: 'git', displayName: 'Time to deploy', source: 'VITAL_SOURCE_PUSHED', unit: 's', warnAbove: '60', badAbove: '300' } });
  await call('VitalService/PushVital', { name: 'git', value: '94' });
  const contact = await cli('contact', 'add', 'ntfy', 'ricardos-phone', '-q');
  await cli('contact', 'verify', contact, await until('the code', () => /\b\d{6}\b/.exec(JSON.parse(pushed).message)[0]));
  await cli('ack', await trigger('postgres', 'Replication lag is 40 minutes', 'ERROR'));
  const alert = await trigger('router', 'Runtime API does not answer', 'CRITICAL',
    { source: 'router-7.fra', details: 'Asked from fra, iad and syd.\nAll three were refused.', labels: [{ name: 'region', value: 'fra' }] });
  const screens = { ...lists, ...incident(1, 2), alert: `/alerts/${alert}`, schedule: '/oncall/runtime', service: '/services/logplex' };
  await take('usual', { ...screens, ...site(1) });
  await take('offline', screens);

  await Promise.all(others.map((node) => cluster.kill(node)));
  await sees(page, 'No quorum, as of');
  await take('noquorum', { ...screens, site: '/' });
  await Promise.all(others.map((node) => cluster.start(node)));

  const groups = ['Production', 'Development', ...times(38, (i) => `${['Region', 'خدمة الدفع', 'Shared databases and their followers', LONG.slice(0, 110)][i % 9 % 4]} ${i}`)];
  await call('SiteService/UpdateSite', { site: { name: 'status', groups }, updateMask: 'groups' });
  await cluster.apply({ ...overfull, policies: [{ name: 'mine', steps: [{ users: ['ricardo', 'person-0', 'person-1', 'person-2'], wait: '30m' }] }] });
  await cli('service', 'update', 'service-7', '--policy', 'mine');
  const ids = [];
  for (let i = 0; i < 8; i++) {
    const title = i % 3 === 1 ? ARABIC : LONG;
    ids.push(await declare(title, { componentGroups: i ? groups.slice(i * 4, i * 4 + 4) : groups }));
    await tell(ids[i], 'ISSUE', `${title} ${title}`, title);
    if (i > 4) await resolve(ids[i]);
    if (i > 5) await tell(ids[i], 'RESOLVED', 'It is over.');
  }
  await change(ids[0], 'PostSitrep', { whatIsBroken: LONG, impact: ARABIC, beingDone: LONG.repeat(3), who: 'ليلى عبد الرحمن, Blake, נועה כהן' });
  for (let i = 0; i < 6; i++) {
    await change(ids[0], 'AddTask', { title: i % 2 ? ARABIC : LONG, owner: `person-${i}` });
    for (const id of [ids[0], ids[7]]) await change(id, 'AddNote', { text: [LONG, ARABIC, 'x'.repeat(300)][i % 3] });
    if (i < 3) await change(ids[0], 'OfferRole', { role: 'INCIDENT_ROLE_OPS_LEAD', group: groups[i + 3], to: `person-${i}` });
  }
  await write(ids[7], LONG.repeat(4));
  await plan('long', LONG.slice(0, 120), 5, 'Development');
  const long = await trigger('service-7', LONG, 'CRITICAL', { details: 'x'.repeat(2000), url: `https://example.org/${'y'.repeat(300)}` });
  for (let i = 8; i < 33; i++) await trigger(`service-${i}`, i % 3 ? LONG : ARABIC, 'ERROR');
  await take('full', { ...lists, ...incident(3, 10), alert: `/alerts/${long}`, schedule: '/oncall/busy', service: '/services/service-7', ...site(4), sitegroups: '/' });
});
