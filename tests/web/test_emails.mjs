// SPDX-License-Identifier: Apache-2.0
// The emails of a whole incident: short subjects, one button, names, the reader's time zone, rendered Markdown.
import assert from 'node:assert/strict';
import { PHONE, look, step, withServer } from './harness.mjs';
import { mailbox } from './mailbox.mjs';
import { assertPlain } from './plain_text.mjs';

const IDS = ['checkout-api', 'platform-24-7', 'all-staff', 'mail-relay', 'dana', 'blake', 'priya', 'ricardo'];
const inDays = (n, time = '12:00') => `${new Date(Date.now() + n * 86_400_000).toISOString().slice(0, 10)}T${time}`;

async function test(server) {
  const mail = await mailbox(),
    page = await server.stranger({ viewport: PHONE });
  const call = (method, request, user = 'ricardo') => server.call(user, method, request);
  const cli = (line, ...more) => server.cli('ricardo', ...line.split(' '), ...more);
  const fetched = [];
  page.on('request', (request) => fetched.push(request.url()));

  // Checks what holds for every email, and that its button leads to `url` and its text has the `words`.
  async function arrives(name, to, subject, url, ...words) {
    const email = await mail.takeEmail(`${to}@example.org`, (one) => subject.test(one.subject));
    assert.ok([...email.subject].length < 60, email.subject);
    assert.ok(!email.body.includes(email.subject), `${name} repeats its subject`);
    for (const word of words) assert.match(email.body, word);
    await assertPlain(email.text, IDS, name);
    await page.setContent(email.html);
    await assertPlain(page, IDS, name);
    const href = await page.locator('.button a').getAttribute('href'); // fails if there are two
    assert.match(href, url);
    assert.ok(email.body.includes(href), `${name} has no link in its text`);
    for (const colorScheme of ['dark', 'light']) {
      await page.emulateMedia({ colorScheme });
      await look(page, `email-${name}`);
    }
    return email;
  }

  step('joining');
  await cli('user set ricardo admin --display', 'Ricardo Alves');
  await call('ProviderService/CreateProvider', {
    provider: { ...mail.provider, name: 'mail-relay', displayName: 'Relay' },
  });
  for (const [name, displayName, timeZone] of [
    ['dana', 'Dana Nováková', 'Asia/Tokyo'],
    ['blake', 'Blake Turner', 'Asia/Kolkata'],
    ['priya', 'Priya Nair', 'Asia/Kolkata'],
  ]) {
    await server.addUser(name, 'commander', displayName);
    await call('UserService/UpdateUser', { user: { name, timeZone }, updateMask: 'timeZone' });
    const { contact } = await call('ContactService/CreateContact', {
      contact: { user: name, channel: 'CHANNEL_EMAIL', address: `${name}@example.org` },
    });
    const { subject } = await arrives('code', name, /code is \d{6}$/, /\/me$/);
    await call('ContactService/VerifyContact', { contactId: contact.id, code: subject.slice(-6) });
    if (name === 'dana') await call('ContactService/TestContact', { contactId: contact.id }, name);
  }
  await arrives('test', 'dana', /^Test notification/, /\/me$/);
  await cli('user invite noor --email noor@example.org --display', 'Noor Aziz');
  await arrives('invitation', 'noor', /^Ricardo Alves invited you/, /\/login\/link\//, /as Noor Aziz/);

  step('on-call');
  await cli(
    `schedule create platform-24-7 --zone Europe/Prague --user dana,blake --every week --notices --since ${inDays(-1)}`,
    '--display',
    'Platform primary',
  );
  await arrives(
    'on-call',
    'dana',
    /^Ricardo Alves gave you new shifts in Platform primary$/,
    /\/oncall\/platform-24-7$/,
    /On call: From now until .* JST/,
    /Later: \d+ more changes/,
  );
  const period = { startsAt: `${inDays(2)}:00Z`, endsAt: `${inDays(4)}:00Z` };
  await call(
    'ScheduleService/OfferShift',
    { schedule: 'platform-24-7', ...period, to: 'blake', reason: 'I am away.' },
    'dana',
  );
  const cover = await arrives(
    'cover',
    'blake',
    /^Can you cover for Dana/,
    /\/oncall\/platform-24-7$/,
    /From: .*17:30 IST/,
    /Kolkata time/,
  );
  assert.equal(cover.from, 'Dana Nováková via Watchfire <pager@example.org>');

  step('an alert');
  await cli('policy create checkout-api --step', 'schedule:platform-24-7 30m', '--step', 'blake');
  await cli('service create checkout-api --policy checkout-api --display Checkout');
  await call('AlertService/TriggerAlert', {
    service: 'checkout-api',
    signal: {
      summary: '31% of payment requests are failing in Frankfurt <eu-central>',
      severity: 'ALERT_SEVERITY_CRITICAL',
      details: 'rate(errors[5m]) = 0.31\nthreshold = 0.05',
      runbookUrl: 'https://wiki.example.org/checkout',
    },
  });
  await arrives(
    'alert',
    'dana',
    /^Critical: 31% of/,
    /\/a\//,
    /Escalates to Blake Turner at \d\d:\d\d JST/,
    /on call in Platform primary/,
  );
  await call('AlertService/ResolveAlert', { alertId: 'ALT-1' }, 'blake');
  await arrives('resolved', 'dana', /^Resolved: 31% of/, /\/alerts\/ALT-1$/, /Blake Turner resolved ALT-1/);

  step('an incident');
  const site = 'https://status.example.org';
  await cli(`site create status ${site} --group Payments --mail mail-relay --display`, 'Acme status');
  await cli('subscriber add ann@example.org');
  await call('StakeholderService/CreateStakeholder', {
    stakeholder: {
      name: 'all-staff',
      displayName: 'All staff',
      emails: ['staff@example.org'],
      timeZone: 'Asia/Tokyo',
      internalPostmortems: true,
    },
  });
  const incidentId = 'INC-1',
    title = 'Card payments are failing in Europe';
  await call(
    'IncidentService/DeclareIncident',
    { title, severity: 'SEVERITY_SEV2', services: ['checkout-api'] },
    'dana',
  );
  await arrives('declared', 'staff', /^SEV2 declared: Card/, /\/u\//, /Services: Checkout/);
  await call(
    'IncidentService/PostSitrep',
    {
      incidentId,
      whatIsBroken: 'Card payments time out at our **main gateway**.',
      impact: 'One in three card payments in Europe is failing. ![graph](https://example.org/graph.png)',
      beingDone: '- Moving traffic to the second gateway\n- Rolling back `4790`',
      who: 'Dana and Blake on the gateway.',
    },
    'dana',
  );
  await arrives('sitrep', 'staff', /^SEV2 sitrep 1: Card/, /\/u\//, /Next sitrep by: .* JST/, /No login needed/);
  assert.equal(await page.locator('strong').innerText(), 'main gateway');
  const body = 'Card payments are **failing** for some customers in Europe. We are moving to a second gateway.';
  await call(
    'StatusService/PostStatus',
    { incidentId, kind: 'STATUS_KIND_ISSUE', title, body, componentGroups: ['Payments'], overrideFindings: true },
    'dana',
  );
  await arrives(
    'status',
    'ann',
    /: Card payments are failing/,
    /^https:\/\/status.example.org\/incidents\//,
    /Unsubscribe: /,
  );
  await call('AlertService/CallPeople', { incidentId, targets: ['priya'], why: 'We need the gateway team' }, 'dana');
  await arrives(
    'request',
    'priya',
    /^Please join INC-1: \[SEV\d\] Card/,
    /\/a\//,
    /We need the gateway team/,
    /requested by Dana Nováková/,
  );

  step('a handoff is no critical alert');
  await call('IncidentService/OfferRole', { incidentId, role: 'INCIDENT_ROLE_COMMANDER', to: 'blake' }, 'dana');
  const handoff = await arrives(
    'handoff',
    'blake',
    /^Handoff/,
    /\/a\//,
    /Dana Nováková asks Blake Turner to take command/,
  );
  assert.doesNotMatch(handoff.html, /Critical/);
  const { alerts } = await call('AlertService/ListAlerts', { open: true });
  assert.deepEqual(
    alerts.map((alert) => alert.kindLabel),
    ['Handoff', 'Responder request'],
  );
  assert.match(alerts[0].signal.summary, /watchfire ic accept/); // as released

  step('the post-mortem');
  await call('IncidentService/ChangeIncidentState', { incidentId, to: 'INCIDENT_STATE_RESOLVED' }, 'dana');
  await arrives('incident-resolved', 'staff', /^SEV2 resolved: Card/, /\/u\//, /State: Resolved/);
  const parts = {
    whatHappened: '## Root cause\nOur **only gateway** was overloaded.',
    remedy: '- Add a second gateway\n- Alert on its latency',
    apology: 'We are sorry that you could not pay by card.',
    publicTitle: 'Card payment outage',
    publicWhatHappened: 'Our payment gateway was overloaded for 40 minutes.',
    publicRemedy: 'We are adding a **second gateway**.',
  };
  await call(
    'PostmortemService/UpdatePostmortem',
    { postmortem: { incidentId, ...parts }, updateMask: Object.keys(parts).join() },
    'dana',
  );
  const action = { title: 'Order a second gateway', owner: 'blake', dueAt: period.endsAt };
  await call('PostmortemService/AddAction', { incidentId, action }, 'dana');
  await arrives('action', 'blake', /^Action item for you: Order/, /\/i\/INC-1\/review$/, /Due: \d+ \w{3}/);
  await call('PostmortemService/PublishPostmortem', { incidentId, version: 'POSTMORTEM_VERSION_INTERNAL' }, 'dana');
  await arrives('postmortem', 'staff', /^Post-mortem: Card/, /\/i\/INC-1\/review$/, /only gateway/, /do not forward/);
  await call('PostmortemService/PublishPostmortem', { incidentId, version: 'POSTMORTEM_VERSION_PUBLIC' }, 'dana');
  for (const to of ['staff', 'ann']) {
    const { text } = await arrives(
      `public-postmortem-${to}`,
      to,
      /post-mortem: Card payment outage/i,
      /^https:\/\/status\./,
      /We are sorry/,
    );
    assert.doesNotMatch(text, /only gateway/);
  }
  assert.deepEqual(fetched, []);
}

await withServer(test, '--public-url', 'https://pager.example.org');
