// SPDX-License-Identifier: Apache-2.0
// The first-run journey in Chromium, and what the admin can do afterwards.
import assert from 'node:assert/strict';
import { firstPage } from './first_page.mjs';
import { goTo, look, sees, step, until, withServer } from './harness.mjs';
import { mailbox } from './mailbox.mjs';
import { button, callAs, followLink, submit } from './people.mjs';
import { assertPlain } from './plain_text.mjs';

const openStep = (page, title) => page.locator('summary', { hasText: title }).click();

async function unprovenTest(server, page) {
  step('an acknowledgement in the console does not show that a page arrived');
  await button(page, 'Send again').click();
  await sees(page, /Nothing has been sent yet|Waiting for the acknowledgement/); // a rate limit holds it for a minute
  await server.call('ricardo', 'AlertService/AcknowledgeAlert', { alertId: 'ALT-2' });
  await sees(page, /The test ended before a page was sent|Did the page arrive/);
  await sees(page, '0 of 7 steps done');
}

async function confirmedTest(server, page, mail) {
  step('a page whose link cannot be opened is confirmed in the console');
  const { contact } = await callAs(page, 'ContactService/CreateContact', {
    contact: { channel: 'CHANNEL_EMAIL', address: 'pages@example.org' },
  });
  const code = await mail.take('pages@example.org', /(?<=code is )\d{6}/);
  await callAs(page, 'ContactService/VerifyContact', { contactId: contact.id, code });
  await button(page, 'Send again').click();
  await sees(page, 'Sent to pages@example.org');
  await look(page, 'setup-waiting');
  await button(page, 'It arrived').click();
  await sees(page, 'You confirmed that the page arrived');
  await sees(page, 'Test alert resolved');
  assert.equal((await server.call('ricardo', 'AlertService/ListAlerts', { open: true })).alerts, undefined);
}

async function operatorPolicy(server, page) {
  step('the operators can be an escalation policy');
  await openStep(page, /^\s*6\s*Monitoring/);
  await openStep(page, 'Choose who is paged about Watchfire');
  const byPolicy = page.getByRole('radio', { name: 'An escalation policy' });
  await byPolicy.check();

  step('the unsaved choice survives a change that somebody else makes');
  await server.call('ricardo', 'ServiceService/CreateRoutingKey', { service: 'checkout', name: 'Staging Prometheus' });
  await sees(page, 'Staging Prometheus');
  assert.ok(await byPolicy.isChecked());
  await button(page, 'Save operators').click();
  await sees(page, 'The escalation policy Checkout');
  assert.equal((await server.call('ricardo', 'SettingsService/GetSettings')).settings.selfMonitoringPolicy, 'checkout');
  const { findings } = await server.call('ricardo', 'DoctorService/Diagnose');
  assert.ok(!findings.some(({ code }) => code === 'OWNERS_UNREACHABLE'));
  await assertPlain(page, ['checkout', 'ricardo', 'primary']);
}

async function noCommander(server, page) {
  step('no commander is offered, the menu has the reason, and the tab says what to do');
  const signal = { summary: 'Checkout is failing' };
  const { alert } = await server.call('ricardo', 'AlertService/TriggerAlert', { service: 'checkout', signal });
  await goTo(page, `/alerts/${alert.id}`);
  await button(page, 'More actions').click();
  await sees(page, 'there is no commander rotation');
  assert.equal(await button(page, 'Page the incident commander').count(), 0);
  assert.doesNotMatch(await page.getByText('No commander can be paged').innerText(), /watchfire /);
  await look(page, 'commander-missing');
  await page.getByRole('link', { name: 'On-call > Commanders' }).click();
  await sees(page, 'No commander rotation yet');
}

async function temporaryLogin(server) {
  step("a temporary login cannot change the admin's address");
  const { url } = await server.call('ricardo', 'SessionService/CreateLoginLink', {
    sessionLife: '3600s',
    next: '/setup',
  });
  const page = await followLink(await server.stranger(), url.slice(url.indexOf('/login/')));
  await openStep(page, 'Your first page');
  await sees(page, 'Maria Keller, maria@example.org');
  await openStep(page, 'Add your name and email');
  await page.getByLabel('Email address').fill('other@example.org');
  await button(page, 'Save and continue').click();
  await sees(page, 'a temporary or restricted login cannot set');
}

await withServer(async (server) => {
  const { page } = await firstPage(server),
    mail = await mailbox();
  await unprovenTest(server, page);

  step('without an email provider, logging out warns');
  await goTo(page, '/me');
  await button(page.getByRole('main'), 'Log out').click();
  await sees(page.getByRole('dialog'), 'You are the only admin');
  await look(page, 'logout-warning');
  await submit(page, 'Cancel');

  await callAs(page, 'ProviderService/CreateProvider', { provider: mail.provider });
  await goTo(page, '/setup');
  await confirmedTest(server, page, mail);
  await operatorPolicy(server, page);
  await noCommander(server, page);
  await temporaryLogin(server);

  step('invitations name the admin, who logs out without a warning and returns by email');
  await callAs(page, 'AccountService/InviteUser', {
    name: 'noor',
    role: 'ROLE_RESPONDER',
    email: 'noor@example.org',
    sendEmail: true,
  });
  await until('the invitation', () => JSON.stringify(mail.emails).includes('Maria Keller invited you'));
  await goTo(page, '/me');
  await button(page.getByRole('main'), 'Log out').click();
  await page.getByLabel('Work email').fill('maria@example.org');
  await button(page, 'Email me a login link').click();
  await followLink(page, await mail.take('maria@example.org'));
  assert.equal((await callAs(page, 'AccessService/WhoAmI')).actor.role, 'ROLE_ADMIN');
});
