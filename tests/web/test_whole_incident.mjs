// SPDX-License-Identifier: Apache-2.0
// One incident, from the alert to the post-mortem. No screen or email of it may show a resource ID, a shell command or
// unrendered Markdown.
import assert from 'node:assert/strict';
import { look, sees, step, until, visitor, withServer } from './harness.mjs';
import { mailbox } from './mailbox.mjs';
import { assertPlain, problemsIn } from './plain_text.mjs';

// Each person is paged once, because a second page to the same address waits for the bundling window.
const PEOPLE = { 'd.novak': 'Dana Novak', 'b.turner': 'Blake Turner', 'p.shah': 'Priya Shah' };
const SETUP = {
  teams: [{ name: 'pay-team', display_name: 'Payments', members: Object.keys(PEOPLE) }],
  schedules: [
    {
      name: 'pay-24-7',
      display_name: 'Payments primary',
      time_zone: 'UTC',
      layers: [{ users: ['d.novak'], unit: 'week', first_handover: '2020-01-06T09:00' }],
    },
  ],
  policies: [
    {
      name: 'pay-policy',
      display_name: 'Payments',
      steps: [{ schedules: ['pay-24-7'], wait: '1h' }, { users: ['b.turner'] }],
    },
  ],
  services: [{ name: 'checkout-api', display_name: 'Checkout', team: 'pay-team', policy: 'pay-policy' }],
};
const IDS = [...Object.keys(PEOPLE), 'pay-team', 'pay-24-7', 'pay-policy', 'checkout-api', 'all-staff', 'smtp-1'];
const STAFF = 'staff@example.org';
const addressOf = (user) => `${user}@example.org`;
const incidentId = 'INC-1';

step('the check finds each kind of fault');
for (const text of ['Paged d.novak', 'Key key-132', 'To take it: watchfire ic accept INC-1', '## Cause', 'a **b**'])
  assert.equal(problemsIn(text, IDS).length, 1, text);

await withServer(async (server) => {
  const admin = (method, request) => server.call('ricardo', method, request);
  const dana = (method, request) => server.call('d.novak', method, request);
  const blake = (method, request) => server.call('b.turner', method, request);
  const { emails, provider } = await mailbox();
  const emailTo = (to, pattern) =>
    until(`an email to ${to} with ${pattern}`, () => emails.find((one) => one.to === to && pattern.test(one.text)));
  const reader = await server.stranger();

  // Opens the link of an email without logging in.
  async function follow(email, path, name, text) {
    await reader.goto(new URL(email.text.match(/https?:\S+/g).find((url) => url.includes(path))).pathname);
    await sees(reader, text);
    await assertPlain(reader, IDS);
    await look(reader, `whole-${name}`);
  }

  await admin('ProviderService/CreateProvider', { provider: { ...provider, name: 'smtp-1', displayName: 'Email' } });
  for (const [user, name] of Object.entries(PEOPLE)) {
    await server.addUser(user, 'commander', name);
    await admin('UserService/UpdateUser', { user: { name: user, timeZone: 'Asia/Tokyo' }, updateMask: 'timeZone' });
    const contact = await server.cli(user, 'contact', 'add', 'email', addressOf(user), '-q');
    const { text } = await emailTo(addressOf(user), /\b\d{6}\b/);
    await server.cli(user, 'contact', 'verify', contact, /\b\d{6}\b/.exec(text)[0]);
  }
  await server.apply(SETUP);
  await admin('StakeholderService/CreateStakeholder', {
    stakeholder: {
      name: 'all-staff',
      displayName: 'All staff',
      emails: [STAFF],
      timeZone: 'Asia/Tokyo',
      internalPostmortems: true,
    },
  });
  const statusUrl = server.url.replace(/\/\/[^:]+/, '//status.localhost');
  await server.cli('ricardo', 'site', 'create', 'status', statusUrl, '--display', 'Acme status', '--group', 'Shop');

  step('an alert pages whoever is on call');
  await admin('AlertService/TriggerAlert', {
    service: 'checkout-api',
    signal: { summary: 'Card payments time out', severity: 'ALERT_SEVERITY_CRITICAL' },
  });
  const paged = await emailTo(addressOf('d.novak'), /\/a\//);
  assert.match(paged.text, /JST/);
  await follow(paged, '/a/', 'link', 'Card payments time out');
  await reader.getByRole('button', { name: 'Acknowledge', exact: true }).click();
  await sees(reader, /acknowledged/i);
  await assertPlain(reader, IDS);
  await dana('AlertService/AddAlertNote', { alertId: 'ALT-1', text: 'Rolled back **deploy 4812**' });

  step('the incident gets a responder, a note, a sitrep and a status update');
  await dana('IncidentService/DeclareIncident', {
    alertId: 'ALT-1',
    severity: 'SEVERITY_SEV2',
    componentGroups: ['Shop'],
  });
  await dana('AlertService/CallPeople', { incidentId, targets: ['p.shah'], why: 'Please look at the gateway' });
  await follow(await emailTo(addressOf('p.shah'), /\/a\//), '/a/', 'request', 'Please look at the gateway');
  await reader.getByRole('button', { name: 'Accept', exact: true }).click();
  await sees(reader, /accepted/i);
  await blake('IncidentService/AddNote', { incidentId, text: 'The **card gateway** returns `504`' });
  await dana('IncidentService/PostSitrep', {
    incidentId,
    whatIsBroken: 'The **card gateway**',
    impact: 'One in three payments',
    beingDone: 'See the [plan](https://wiki.example.org/plan)',
    who: 'Dana and Blake',
  });
  await dana('StatusService/PostStatus', {
    incidentId,
    kind: 'STATUS_KIND_ISSUE',
    title: 'Some payments fail',
    body: 'Some **card payments** are failing.',
    overrideFindings: true,
  });
  const sitrep = await emailTo(STAFF, /One in three payments/);
  assert.match(sitrep.text, /JST/);
  await follow(sitrep, '/u/', 'stakeholder', 'One in three payments');

  step('command is handed off');
  await dana('IncidentService/OfferRole', { incidentId, role: 'INCIDENT_ROLE_COMMANDER', to: 'b.turner' });
  const handoff = await emailTo(addressOf('b.turner'), /take command/);
  assert.doesNotMatch(`${handoff.subject} ${handoff.text}`, /critical/i);
  const page = await server.open('b.turner', '/');
  const visit = visitor(page);
  async function check(path, ...texts) {
    await visit(path);
    for (const text of texts) await sees(page, text);
    await assertPlain(page, IDS);
    await look(page, `whole${path.replace(/\W+/g, '-')}`);
  }
  await check('/', 'offers you');
  await check('/alerts', 'Card payments time out');
  await check('/alerts/1', 'deploy 4812');
  await check('/incidents', 'Card payments time out');
  await check('/incidents/INC-1', 'deploy 4812', 'Please look at the gateway', 'returns 504');
  await check('/incidents/INC-1/brief', 'One in three payments');
  await check('/services', 'Dana Novak');
  await blake('IncidentService/AcceptRole', { incidentId, role: 'INCIDENT_ROLE_COMMANDER' });

  step('the post-mortem is published, and its action item is assigned');
  await blake('IncidentService/ChangeIncidentState', { incidentId, to: 'INCIDENT_STATE_RESOLVED' });
  const parts = {
    whatHappened: '## Root cause\nOur **only gateway** was overloaded.',
    remedy: '- Add a second gateway',
    apology: 'We are **sorry**.',
    publicWhatHappened: '## Cause\nA **supplier** failed.',
    publicRemedy: '- We add a second supplier',
  };
  await blake('PostmortemService/UpdatePostmortem', {
    postmortem: { incidentId, ...parts },
    updateMask: Object.keys(parts).join(),
  });
  await blake('PostmortemService/AddAction', {
    incidentId,
    action: { title: 'Order a second gateway', owner: 'd.novak', dueAt: new Date(Date.now() + 864e6).toISOString() },
  });
  for (const version of ['INTERNAL', 'PUBLIC'])
    await blake('PostmortemService/PublishPostmortem', { incidentId, version: `POSTMORTEM_VERSION_${version}` });
  await emailTo(addressOf('d.novak'), /Order a second gateway/);
  await emailTo(STAFF, /only gateway/);
  await check('/incidents/INC-1/review', 'only gateway', 'deploy 4812', 'Please look at the gateway');
  await check('/postmortems', 'Card payments time out');
  await check('/actions', 'Order a second gateway');

  step('customers read only the public version');
  await until('the post-mortem', async () => {
    await reader.goto(`${statusUrl}/incidents/1`);
    return reader.locator('strong', { hasText: 'supplier' }).isVisible();
  });
  assert.doesNotMatch(await reader.content(), /only gateway|4812/);
  await assertPlain(reader, IDS);
  await look(reader, 'whole-public-postmortem');
  await reader.goto(statusUrl);
  await assertPlain(reader, IDS);

  step('every email has a short subject, a text part, and an HTML part');
  for (const { subject, text, html } of emails) {
    assert.ok([...subject].length < 60, subject);
    await assertPlain(`${subject}\n${text}`, IDS, `the email "${subject}"`);
    await reader.goto('about:blank');
    await reader.setContent(html);
    await sees(reader, 'Watchfire');
    await assertPlain(reader, IDS, `the HTML of "${subject}"`);
  }
});
