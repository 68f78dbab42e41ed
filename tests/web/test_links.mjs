// SPDX-License-Identifier: Apache-2.0
// The pages outside the console, on a phone: a page's link, a stakeholder's link, and login by email.
import assert from 'node:assert/strict';
import { PHONE, look, receiver, sees, step, until, withServer } from './harness.mjs';
import { LINK_PAGE_BYTES, addHook, takeLink, weigh } from './links.mjs';
import { mailbox } from './mailbox.mjs';
import { assertPlain } from './plain_text.mjs';

const IDS = ['dana', 'blake', 'priya', 'ricardo', 'checkout-api', 'platform-primary', 'company-wide'];

await withServer(async (server) => {
  const call = (method, request) => server.call('ricardo', method, request);
  const cli = (...words) => server.cli('ricardo', ...words);
  const hook = await receiver();
  const mail = await mailbox();
  await cli('user', 'set', 'ricardo', 'admin', '--display', 'Ricardo Silva');
  await server.addUser('dana', 'commander', 'Dana Novak');
  await server.addUser('blake', 'commander', 'Blake Turner');
  await server.addUser('priya', 'responder', 'Priya Shah');
  await call('UserService/UpdateUser', { user: { name: 'dana', timeZone: 'Asia/Tokyo' } });
  await server.apply({
    providers: [{ name: 'hook', channel: 'webhook', url: hook.url }],
    schedules: [
      {
        name: 'platform-primary',
        display_name: 'Platform primary',
        time_zone: 'UTC',
        layers: [{ users: ['dana'], unit: 'week', length: 1, first_handover: '2026-01-05T09:00' }],
      },
    ],
    policies: [{ name: 'platform', steps: [{ schedules: ['platform-primary'], wait: '30m' }, { users: ['blake'] }] }],
    services: [
      { name: 'checkout-api', display_name: 'Checkout', policy: 'platform', runbook_url: 'https://wiki.example.org/a' },
    ],
  });
  await call('ProviderService/CreateProvider', { provider: mail.provider });
  // Each person is paged once, because a second page to the same address waits for the bundling window.
  for (const user of ['dana', 'blake', 'priya']) await addHook(server, hook, user);
  const page = await server.stranger({ viewport: PHONE });
  const button = (name) => page.getByRole('button', { name });
  const alert = async () => (await call('AlertService/GetAlert', { alertId: 'ALT-1' })).alert;
  async function check(name) {
    await assertPlain(page, IDS, name);
    await look(page, name);
  }

  step('the link is one small request, and opening it changes nothing');
  await call('AlertService/TriggerAlert', {
    service: 'checkout-api',
    signal: {
      summary: 'Checkout 5xx rate above 30%',
      details: '31% of payment requests have failed in Frankfurt for 5 minutes.',
      severity: 'ALERT_SEVERITY_CRITICAL',
    },
  });
  const link = await takeLink(hook, 'dana');
  const { requests, bytes } = await weigh(page, link);
  assert.ok(requests === 1 && bytes <= LINK_PAGE_BYTES, `${requests} requests, ${bytes} bytes`);
  for (const text of ['For Dana Novak', 'On call, Platform primary', /Escalates to Blake Turner at \d\d:\d\d JST/])
    await sees(page, text);
  await button('Escalate to Blake Turner now').waitFor();
  await check('link-triggered');
  assert.equal((await alert()).state, 'ALERT_STATE_TRIGGERED');

  step('it acknowledges without JavaScript');
  const plain = await server.stranger({ viewport: PHONE, javaScriptEnabled: false });
  await plain.goto(link);
  const tapped = await plain.getByRole('button', { name: 'Acknowledge' }).boundingBox();
  await plain.getByRole('button', { name: 'Acknowledge' }).click();
  await sees(plain, /You acknowledged at \d\d:\d\d JST/);

  step('a second tap reaches nothing, and Escalate and Resolve stand elsewhere');
  await button('Acknowledge').click();
  await sees(page, 'You acknowledged');
  const shielded = await page.evaluate(() => {
    document.body.classList.remove('tapped');
    document.body.getAnimations({ subtree: true });
    document.body.classList.add('tapped'); // restarts the moment in which taps are ignored
    return [...document.querySelectorAll('button, a')].every((target) => {
      const { x, y, width, height } = target.getBoundingClientRect();
      return !target.contains(document.elementFromPoint(x + width / 2, y + height / 2));
    });
  });
  assert.ok(shielded && (await plain.locator('body.tapped').count()) === 1);
  for (const name of ['Escalate to Blake Turner', /^Resolve$/])
    assert.ok((await button(name).boundingBox()).y >= tapped.y + tapped.height, `${name} is under Acknowledge`);
  await page.goto(link);
  await check('link-acknowledged');
  await button(/^Resolve$/).click();
  await sees(page, 'You resolved this');
  await check('link-resolved');
  await page.goto(`${link}x`);
  await check('link-unknown');

  step('a responder request is accepted');
  await call('StakeholderService/CreateStakeholder', {
    stakeholder: { name: 'company-wide', displayName: 'Company', emails: ['staff@example.org'] },
  });
  await cli('incident', 'declare', 'Card payments fail in Europe', '--severity', 'sev1');
  await call('AlertService/CallPeople', { targets: ['priya'], why: 'We need a database expert', incidentId: 'INC-1' });
  await page.goto(await takeLink(hook, 'priya', 'database expert'));
  await sees(page, 'Responder request');
  await check('link-request');
  await button('Accept').click();
  await sees(page, 'You accepted at');

  step('a stakeholder reads the sitreps without an account, until an admin turns the links off');
  await call('IncidentService/PostSitrep', {
    incidentId: 'INC-1',
    whatIsBroken: 'The **card gateway** rejects payments.',
    impact: 'A third of the orders in Europe.',
    beingDone: '- Rolling back the last release\n- Asking the vendor',
    who: 'Dana and Blake',
  });
  const updates = await mail.take('staff@example.org', /\/u\/[\w-]+/);
  await page.goto(updates);
  await page.locator('strong', { hasText: 'card gateway' }).waitFor();
  await check('updates');
  const admin = await server.open('ricardo', '/stakeholders/company-wide');
  await admin.getByLabel('Time zone').fill('Europe/Berlin');
  await admin.getByLabel('Links work without a login').uncheck();
  await look(admin, 'stakeholder');
  await admin.getByRole('button', { name: /^Save/ }).click();
  await until('the end of the link', async () => (await page.reload()).status() === 410);
  await check('updates-ended');

  step('a handoff leads through login to its acceptance');
  await call('IncidentService/OfferRole', { incidentId: 'INC-1', role: 'INCIDENT_ROLE_COMMANDER', to: 'blake' });
  await page.goto(await takeLink(hook, 'blake', 'INC-1'));
  for (const text of ['Handoff', 'to take command of INC-1', 'The offer expires at']) await sees(page, text);
  assert.equal(await page.getByText(/Critical|Escalate|Resolve/).count(), 0);
  await check('link-handoff');
  await page.getByRole('link', { name: 'Open in console' }).click();
  await sees(page, 'Log in to open this page');
  await check('login-email');
  await page.getByLabel('Work email').fill('nobody@example.org');
  await button('Email me a login link').click();
  await sees(page, 'If nobody@example.org has an account');
  await check('login-sent');
  await page.getByRole('link', { name: 'Use another address' }).click();
  await page.getByText('Log in with a token').click();
  await page.getByLabel('Token').fill(await server.cli('blake', 'token', 'create', 'phone', '-q'));
  await page.keyboard.press('Enter');
  await button(/^Accept/)
    .first()
    .click();
  await until(
    'the acceptance',
    async () => (await call('IncidentService/GetIncident', { incidentId: 'INC-1' })).incident.commander === 'blake',
  );

  step('an ended session says so, and is not in the audit log');
  await call('SessionService/RevokeSessions', { all: true, owner: 'blake', logOut: true });
  await sees(page, 'Your session was ended');
  await check('login-ended');
  await page.reload();
  await sees(page, 'Your session ended');
  await page.request.post('/watchfire.v1.AccessService/WhoAmI', { data: {}, headers: { authorization: 'Bearer x' } });
  const denied = await until(
    'the wrong token',
    async () => (await call('AccessService/ListAuditEntries', { refusalsOnly: true })).entries,
  );
  assert.deepEqual(
    denied.map(({ message }) => message),
    ['this cluster does not know the token'],
  );
  await page.request.post('/watchfire.v1.AccessService/GrantRole', { data: {}, headers: { origin: server.url } });
  await until('the refused change', async () =>
    JSON.stringify(await call('AccessService/ListAuditEntries', { refusalsOnly: true })).includes('GrantRole'),
  );
});
