// SPDX-License-Identifier: Apache-2.0
// The Customers tab, the list of key customers, the promised update, and their emails.
import assert from 'node:assert/strict';
import { DESK, look, sees, step, withServer } from './harness.mjs';
import { mailbox } from './mailbox.mjs';
import { assertPlain } from './plain_text.mjs';

async function test(server) {
  const call = (method, request, user = 'ricardo') => server.call(user, method, request),
    incidentId = 'INC-1',
    mail = await mailbox();
  async function email(to, subject) {
    const { text, html } = await mail.takeEmail(`${to}@example.org`, (one) => subject.test(one.subject));
    await assertPlain(text, ['maria', 'priya', 'alder'], to);
    return html;
  }
  await call('ProviderService/CreateProvider', { provider: mail.provider });
  for (const [user, displayName] of [
    ['maria', 'Maria Keller'],
    ['priya', 'Priya Nair'],
  ]) {
    await server.addUser(user, 'responder', displayName);
    const { contact } = await call('ContactService/CreateContact', {
      contact: { user, channel: 'CHANNEL_EMAIL', address: `${user}@example.org`, rules: [{ urgency: 'URGENCY_HIGH' }] },
    });
    const { subject } = await mail.takeEmail(`${user}@example.org`, (one) => /code is/.test(one.subject));
    await call('ContactService/VerifyContact', { contactId: contact.id, code: subject.slice(-6) });
  }
  await call('SiteService/CreateSite', {
    site: { name: 'status', url: 'https://status.example.net', groups: ['Payments', 'Web'] },
  });

  step('a key customer is created in the console');
  const page = await server.open('ricardo', '/customers/new'),
    dialog = page.getByRole('dialog');
  const click = (name) => page.getByRole('button', { name, exact: true }).click();
  await page.getByRole('textbox', { name: 'Name' }).first().fill('Kestrel Travel');
  await page.getByLabel('Email address').fill('it@kestrel.example');
  await look(page, 'customer-form');
  await page.getByRole('button', { name: /^Create/ }).click();
  await sees(page, 'it@kestrel.example');
  for (const [name, displayName, component, more] of [
    ['alder', 'Alder Hotels', 'Payments', { contactName: 'Head of operations', contactPhone: '+49 30 5550100' }],
    ['brightside', 'Brightside Bikes', 'Payments'],
    ['lumen', 'Lumen Books', 'Web'],
  ])
    await call('CustomerService/CreateCustomer', {
      customer: { name, displayName, manager: 'maria', components: [component], ...more },
    });

  step('an overdue update is the next step, and pages Communications');
  await call('IncidentService/DeclareIncident', {
    title: 'Card payments are failing in Europe',
    severity: 2,
    componentGroups: ['Payments'],
  });
  await call('IncidentService/ClaimRole', { incidentId, role: 'INCIDENT_ROLE_COMMUNICATIONS' }, 'priya');
  await call('IncidentService/ChangeIncidentState', { incidentId, to: 'INCIDENT_STATE_CONFIRMED' });
  await call('StatusService/PostStatus', {
    incidentId,
    kind: 'STATUS_KIND_ISSUE',
    body: 'Some **card payments** in Europe are failing. Bank transfers still work.',
    nextUpdateAt: new Date(Date.now() + 5000).toISOString(),
  });
  for (let id = 8801; id <= 8807; id++)
    await call('SupportService/ReportSupportTicket', {
      incidentId,
      ticket: { id: `${id}`, subject: 'My card was declined', url: `https://help.example.org/${id}` },
    });
  await server.cli('ricardo', 'user', 'set', 'ricardo', 'admin', '--display', 'Ricardo da Silva Santos');
  await page.goto(new URL('/i/1?tab=customers', page.url()).href);
  await sees(page, 'Priya Nair was paged.');
  await page.setViewportSize({ width: 1280, height: 800 });
  const tops = await page
    .locator('main header dt')
    .evaluateAll((all) => all.map((dt) => dt.getBoundingClientRect().top));
  assert.deepEqual(tops, Array(6).fill(tops[0]), 'the header wraps on a laptop');
  await page.setViewportSize(DESK);
  const emails = {
    owner: await email('maria', /^INC-1 affects Alder Hotels and Brightside Bikes$/),
    overdue: await email('priya', /^The status update for INC-1 is overdue$/),
  };

  step('contacts are recorded, and a customer is added by hand');
  await sees(page, '3 to contact');
  assert.equal(await page.getByRole('link', { name: '+49 30 5550100' }).getAttribute('href'), 'tel:+49305550100');
  await click('Mark contacted: Brightside Bikes');
  await dialog.getByLabel('Note').fill('They use bank transfers meanwhile');
  await click('Record contact');
  await sees(page, /called at/);
  await click('Add customer');
  await dialog.getByRole('button', { name: 'Add customer' }).click();
  await sees(page, '1 of 4 contacted');

  step('support has the count, its trend and a reply');
  await sees(page, '7 support tickets');
  await sees(page, '7 in the last 15 min, rising');
  await sees(page, /sorry for the trouble\.\s+Some card payments in Europe are failing/);
  await look(page, 'customers');
  await page.getByRole('link', { name: 'Timeline' }).click();
  await sees(page, 'is overdue. Watchfire paged Priya Nair.');
  await sees(page, 'called Brightside Bikes: They use bank transfers meanwhile');
  await look(page, 'customers-timeline');

  step('the end brings a list to answer');
  await call('IncidentService/ChangeIncidentState', { incidentId, to: 'INCIDENT_STATE_RESOLVED' });
  emails.tickets = await email('priya', /answer its support tickets$/);
  await page.getByRole('link', { name: /^Customers/ }).click();
  await sees(page, 'Tickets to answer');
  await sees(page, 'The incident was resolved after this status update');
  await click('Mark answered: 8807');
  await click('Show all');
  await sees(page, '#8801');
  await look(page, 'customers-resolved');
  await click('Mark all answered');
  await dialog.getByRole('button', { name: 'Mark all answered' }).click();
  await sees(page, 'Latest tickets');
  assert.deepEqual(
    (await call('SupportService/ListSupportTickets', { incidentId, unanswered: true })).tickets ?? [],
    [],
  );

  const reader = await server.stranger();
  for (const [name, html] of Object.entries(emails)) {
    await reader.setContent(html);
    assert.match(await reader.locator('.button a').getAttribute('href'), /\/i\/INC-1/);
    await look(reader, `email-${name}`);
  }
}

await withServer(test, '--public-url', 'https://pager.example.org');
