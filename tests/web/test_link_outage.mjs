// SPDX-License-Identifier: Apache-2.0
// A database outage and a lost region, handled on the pages of links alone: on a phone, without a login or JavaScript.
import assert from 'node:assert/strict';
import { PHONE, look, receiver, sees, step, until, withServer } from './harness.mjs';
import { LINK_PAGE_BYTES, addHook, takeLink, weigh } from './links.mjs';

const OWNERS = {
  postgres: 'di',
  checkout: 'ana',
  catalog: 'bo',
  wiki: 'cy',
  queue: 'ed',
  reports: 'flo',
  vault: 'gus',
};

await withServer(async (server) => {
  /** @type {(method: string, request: object, user?: string) => Promise<any>} */
  const call = (method, request, user = 'ricardo') => server.call(user, method, request);
  /** @type {(alertId: string) => Promise<string>} */
  const state = async (alertId) =>
    (await call('AlertService/GetAlert', { alertId })).alert.state.slice('ALERT_STATE_'.length);
  /** @type {(alertId: string, wanted: string) => Promise<void>} */
  const becomes = (alertId, wanted) => until(`${alertId} is ${wanted}`, async () => (await state(alertId)) === wanted);
  /** @type {(service: string, summary: string, region?: string) => Promise<string>} */
  const trigger = async (service, summary, region = 'eu-west-1') => {
    const signal = { summary, severity: 'ALERT_SEVERITY_CRITICAL', labels: [{ name: 'region', value: region }] };
    return (await call('AlertService/TriggerAlert', { service, signal })).alert.id;
  };
  const hook = await receiver();
  /** @type {(user: string, words: string) => Promise<string>} */
  const noticeLink = async (user, words) => {
    const found = await hook.take((m) => [`${user}-hook`, words].every((text) => JSON.stringify(m).includes(text)));
    console.log(found.title, '/', found.text);
    return new URL(found.link).pathname;
  };
  const people = Object.values(OWNERS);
  for (const user of people) await server.addUser(user, 'responder');
  await server.apply({
    providers: [{ name: 'hook', channel: 'webhook', url: hook.url }],
    teams: Object.keys(OWNERS).map((name) => ({ name: `${name}-team` })),
    policies: people.map((name) => ({ name, steps: [{ users: [name] }] })),
    services: Object.entries(OWNERS).map(([name, policy]) => ({ name, policy, team: `${name}-team` })),
  });
  const backup = await trigger('postgres', 'The backup volume is 91% full');
  await call('AlertService/AcknowledgeAlert', { alertId: backup });
  for (const user of people) await addHook(server, hook, user, { noUpdates: false });
  await call('RunbookService/CreateRunbook', {
    runbook: { name: 'failover', service: 'postgres', body: 'Promote the replica.' },
  });
  const checkout = await trigger('checkout', 'More than 5% of payments fail');
  const cause = await trigger('postgres', 'The primary database does not accept connections');
  const catalog = await trigger('catalog', 'Product pages take longer than 5 seconds');
  const wiki = await trigger('wiki', 'The disk is full');
  const link = await takeLink(hook, 'di', 'primary');
  const page = await server.stranger({ viewport: PHONE });
  const plain = await server.stranger({ viewport: PHONE, javaScriptEnabled: false });
  /** @type {(name: string | RegExp, role?: string) => Promise<void>} */
  const tap = (name, role = 'button') => plain.getByRole(role, { name }).press('Enter');
  /** @type {(path: string, name: string) => Promise<void>} */
  const inspect = async (path, name) => {
    const { requests, bytes } = await weigh(page, path);
    assert.ok(requests === 1 && bytes <= LINK_PAGE_BYTES, `${name}: ${requests} requests, ${bytes} bytes`);
    await look(page, `link-outage-${name}`);
  };

  step('the question leaves the facts, the runbook and Acknowledge in sight');
  await inspect(link, 'question');
  await sees(page, 'Is this the cause of 3 other alerts?');
  const runbook = await page.locator('summary', { hasText: 'Runbook' }).boundingBox();
  const dock = await page.locator('.dock').boundingBox();
  assert.ok(
    runbook.y + runbook.height <= dock.y && dock.y + dock.height <= PHONE.height + 1,
    JSON.stringify({ runbook, dock }),
  );

  step('the button counts again after a change, and names the alert on the screen');
  await inspect(`${link}?cause`, 'list');
  await plain.goto(link);
  await tap(/Is this the cause/, 'link');
  await sees(plain, 'Stop paging for 3 alerts of 3 teams');
  await plain.getByRole('checkbox', { name: /wiki/ }).press('Space');
  await tap('Count the ticked alerts');
  await sees(plain, 'Stop paging for 2 alerts of 2 teams');
  assert.equal(await state(checkout), 'TRIGGERED');
  await tap('Stop paging for 2 alerts of 2 teams');
  await sees(plain, `The alerts of checkout and catalog wait while somebody works on ${cause}`);
  await becomes(catalog, 'SILENCED');
  assert.deepEqual(await Promise.all([checkout, cause, wiki].map(state)), ['SILENCED', 'ACKNOWLEDGED', 'TRIGGERED']);

  step('Undo pages them again');
  await tap('Undo: page them again');
  await becomes(catalog, 'TRIGGERED');
  await page.goto(`${link}?cause`);
  await page.getByRole('button', { name: /Stop paging for 3 alerts/ }).press('Enter');
  await sees(page, 'Stopped paging for 3 alerts of 3 teams');
  await look(page, 'link-outage-held');
  await becomes(catalog, 'SILENCED');
  await inspect(`${link}?outage`, 'waiting');

  step("a symptom's link offers Page us, and so does the notice's");
  const bo = await takeLink(hook, 'bo');
  await inspect(bo, 'symptom');
  await sees(page, 'di is working on it');
  assert.equal(await page.getByRole('button', { name: 'Page them' }).count(), 0);
  const cy = await noticeLink('cy', 'You can stand down');
  await inspect(cy, 'notice');
  await plain.goto(cy);
  await sees(plain, 'The disk is full');
  await tap('Page us');
  await becomes(wiki, 'TRIGGERED');
  assert.equal(await state(catalog), 'SILENCED');
  await plain.goto(cy);
  await sees(plain, 'Your alerts no longer wait');

  step('a dependent in another region is held in one tap');
  await call('ServiceService/UpdateService', {
    service: { name: 'reports', dependsOn: ['postgres'] },
    updateMask: 'dependsOn',
  });
  const reports = await trigger('reports', 'The nightly export fails', 'us-east-1');
  await inspect(link, 'kept-apart');
  await plain.goto(link);
  await tap('Hold 1 alert');
  await becomes(reports, 'SILENCED');

  step('after the recovery, the links say so, and the commander keeps waiting');
  await call(
    'IncidentService/DeclareIncident',
    { alertId: cause, title: 'eu-west-1 is down', severity: 'SEVERITY_SEV1' },
    'di',
  );
  for (const alertId of [backup, cause]) await call('AlertService/ResolveAlert', { alertId });
  await inspect(bo, 'recovered');
  await sees(page, /postgres has recovered .* This pages at .* unless it recovers first/);
  const left = await noticeLink('di', 'will page at');
  await inspect(left, 'left');
  await plain.goto(left);
  await tap('Keep waiting for 30 minutes');
  await sees(plain, 'wait for 30 more minutes');
  await plain.goto(bo);
  await tap('Page us');
  await becomes(catalog, 'TRIGGERED');

  step('the commander holds the place, sees the three groups, and ends the hold');
  await trigger('checkout', 'Refunds fail');
  await inspect(link, 'offer');
  await plain.goto(link);
  await tap('eu-west-1 is down: hold its alerts');
  await sees(plain, 'INC-1 holds eu-west-1');
  const queue = await trigger('queue', 'The queue is 20 minutes behind');
  await becomes(queue, 'SILENCED');
  await inspect(link, 'commander');
  await sees(page, /Broken:/);
  await sees(page, /Recovered:/);
  await inspect(`${link}?outage`, 'groups');
  await inspect(await noticeLink('ed', 'from eu-west-1'), 'place-notice');
  await sees(page, 'Alerts from eu-west-1 are held. di is working on it in INC-1.');
  await plain.goto(await noticeLink('di', 'INC-1 holds eu-west-1'));
  await tap('End the hold: page them');
  await sees(plain, 'INC-1 no longer holds eu-west-1');
  await becomes(queue, 'TRIGGERED');

  step('the planner of maintenance says whether it is the cause');
  await call('ServiceService/UpdateService', {
    service: { name: 'queue', dependsOn: ['vault'] },
    updateMask: 'dependsOn',
  });
  await server.cli(
    'ricardo',
    'maintenance',
    'create',
    'upgrade',
    '--service',
    'vault',
    '--from',
    'now',
    '--until',
    '1h',
    '--title',
    'Upgrade',
  );
  await call('MaintenanceService/UpdateMaintenance', {
    maintenance: { name: 'upgrade', manager: 'gus' },
    updateMask: 'manager',
  });
  await trigger('vault', 'Vault is sealed', 'ap-south-1');
  const sealed = await trigger('queue', 'Workers cannot read their secrets', 'ap-south-1');
  const question = await takeLink(hook, 'gus', 'Is your work the cause');
  await inspect(question, 'maintenance');
  await sees(page, 'It is my work');
  await plain.goto(question);
  await tap('Not my work: page them');
  await sees(plain, 'You chose "Not my work: page them"');
  await becomes(sealed, 'TRIGGERED');
});
