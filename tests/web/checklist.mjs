// SPDX-License-Identifier: Apache-2.0
// Does what the setup checklist offers next, from the login link to a commander who accepts a request.
// Nothing is configured through the API or the CLI.
import assert from 'node:assert/strict';
import { firstPage } from './first_page.mjs';
import { formSteps, showProblems } from './forms.mjs';
import { look, navigate, PHONE, sees, step } from './harness.mjs';
import { mailbox } from './mailbox.mjs';
import { button, followLink, submit } from './people.mjs';

const STEPS = [
  'Your first page',
  'Public URL and email',
  'Invitations',
  'On-call rotation',
  'Commanders and stakeholders',
  'Monitoring',
  'Backups and three servers',
];

const checklist = (page) => page.getByRole('region', { name: 'Checklist' });
const follow = (page, name) => checklist(page).getByRole('link', { name, exact: true }).click();
const backToSetup = (page) => page.getByRole('link', { name: 'Back to setup' }).click();
const stepRow = (page, title) => checklist(page).locator('.step > summary', { hasText: title });

async function skip(page, task) {
  const unfolded = checklist(page).locator('details[open]', { hasText: task }).last();
  await button(unfolded, 'Skip for now').click();
}

async function urlAndEmail({ server, page, mail }) {
  step('a public URL that phones cannot open is not called done');
  assert.deepEqual(await checklist(page).locator('.step > summary b').allInnerTexts(), STEPS);
  await page.getByLabel('Public URL', { exact: true }).fill(server.url);
  await button(page, 'Save settings').click();
  await sees(stepRow(page, 'Public URL and email').locator('..'), 'Needs attention');

  step('the email provider; its chooser is folded');
  await follow(page, 'Add email provider');
  const types = page.getByRole('radio');
  await button(page, 'Change type').waitFor();
  assert.equal(await types.count(), 1);
  await look(page, 'provider-folded');
  await button(page, 'Change type').click();
  await page.keyboard.press('ArrowDown');
  assert.ok((await types.count()) > 10, 'the arrow keys leave the list open');
  await page.getByRole('radio', { name: /email/i }).click();
  assert.equal(await types.count(), 1);
  await page.getByLabel('SMTP server').fill(mail.provider.url);
  await page.getByLabel('From address').fill(mail.provider.sender);
  await page.locator('summary', { hasText: 'Advanced' }).click();
  await page.getByLabel('Send without TLS').check();
  await button(page, 'Create provider').click();
  await sees(stepRow(page, 'Public URL and email'), 'A phone cannot open the links');
}

async function invitation({ page }) {
  step('invitations');
  await look(page, 'setup-invite');
  await follow(page, 'Invite people');
  await page.getByRole('dialog').getByRole('textbox').first().fill('Noor Haddad <noor@example.org>');
  await button(page, 'Send 1 invitation').click();
  await sees(page, '1 invitation created');
  await page.keyboard.press('Escape');
  await backToSetup(page);
}

async function rotation({ server, page }) {
  step('a rotation that the policy pages first');
  await follow(page, 'Create schedule');
  await page.getByLabel('Name', { exact: true }).first().fill('Primary');
  await button(page, 'Create schedule').click();
  await sees(page, 'Alerts do not reach Primary yet');
  await look(page, 'setup-schedule');
  await button(page, 'Add to escalation policy').click();
  await sees(stepRow(page, 'On-call rotation'), 'Done');
  const { policy } = await server.call('ricardo', 'PolicyService/GetPolicy', { name: 'checkout' });
  assert.deepEqual(
    policy.steps.map(({ schedules, users }) => schedules ?? users),
    [['primary'], ['ricardo']],
  );
}

async function commanders({ page }) {
  step('commanders and stakeholders; a commander who cannot be paged yet needs attention');
  await look(page, 'setup-commanders');
  await follow(page, 'Choose commanders');
  await formSteps(page).pick('People, in rotation order', 'Noor Haddad');
  await button(page, 'Remove Maria Keller').click();
  await look(page, 'commanders-new');
  await button(page, 'Create schedule').click();
  await sees(page, 'open an alert, and choose “Page the incident commander”');
  await look(page, 'setup-commanders-done');
  await follow(page, 'Add stakeholders');
  await page.getByLabel('Name', { exact: true }).fill('Leadership');
  await page.getByLabel('Email addresses').fill('leads@example.org');
  await page.keyboard.press('Enter');
  await button(page, 'Create stakeholder').click();
  await sees(stepRow(page, 'Commanders and stakeholders'), /Noor Haddad.* cannot be paged/);
  await look(page, 'setup-attention');
}

async function joining({ server, page, mail, ntfy }) {
  step('the commander accepts her invitation, and adds her phone');
  const phone = await followLink(await server.stranger({ viewport: PHONE }), await mail.take('noor@example.org'));
  await button(phone, 'Add contact method').click();
  await phone.getByLabel('Channel').selectOption({ label: 'ntfy' });
  await phone.getByLabel('Topic').fill('noors-phone');
  await button(phone, 'Send code').click();
  const { message } = await ntfy.take(({ topic }) => topic === 'noors-phone');
  await phone.getByRole('textbox', { name: /code/i }).fill(message.match(/\b\d{6}\b/)[0]);
  await submit(phone, 'Verify');
  await sees(stepRow(page, 'Commanders and stakeholders'), 'Done');
}

// Returns the integration's URL.
async function monitoring({ page }) {
  step('monitoring');
  await follow(page, 'Connect a monitoring tool');
  await page.getByLabel('Monitoring tool').selectOption('json');
  await button(page, 'Create integration').click();
  const url = await page
    .locator('code', { hasText: /^http\S+$/ })
    .first()
    .innerText();
  await page.getByRole('link', { name: 'Done' }).click();
  await button(page, 'Save operators').click();
  await sees(page, 'If every server stops');
  await look(page, 'setup-monitoring');
  await skip(page, 'Add an external heartbeat');
  return url;
}

async function resilience({ page }) {
  step('skipped steps do not count as done, also after a reload');
  await page.getByLabel('Bucket and prefix').waitFor();
  await look(page, 'setup-backups');
  await skip(page, 'Store backups elsewhere');
  await skip(page, 'Run three servers');
  await page.reload();
  await sees(page, '4 of 7 steps done');
  assert.deepEqual(await checklist(page).locator('.status').allInnerTexts(), [
    'Done',
    'Needs attention',
    'Done',
    'Done',
    'Done',
    'Partly done',
    'Skipped',
  ]);
  await look(page, 'setup-done');
}

async function pageCommander(page) {
  await button(page, 'Page the incident commander').click();
}

async function firstIncident({ server, page, ntfy }, integration) {
  step('an alert from monitoring is assigned to the person on call');
  const summary = 'Checkout is failing';
  const response = await fetch(integration, { method: 'POST', body: JSON.stringify({ summary }) });
  assert.ok(response.ok, await response.text());
  await page.getByRole('link', { name: 'Go to dashboard' }).click();
  await sees(page, '1 triggered alert');
  await sees(page, /Paging you|Not notified yet: rate limit/); // the rate limit holds a second push back for a minute
  await page.getByRole('button', { name: 'Acknowledge my alert' }).click();
  await sees(page, 'Acknowledged by you');
  await sees(page, 'No triggered alerts');
  await showProblems(page);
  assert.doesNotMatch(await page.getByRole('region', { name: 'Setup warnings' }).innerText(), /Critical/);

  step('she pages the commander, who accepts on her phone');
  await page.getByRole('link', { name: summary }).first().click();
  await pageCommander(page);
  const { actions } = await ntfy.take((push) => push.topic === 'noors-phone' && /needs an incident/.test(push.title));
  const phone = await server.stranger({ viewport: PHONE });
  await phone.goto(actions.find(({ label }) => label === 'Open').url);
  await button(phone, 'Accept').click();
  await sees(page, 'Noor Haddad is coming');

  step('the commander rotation has a tab under On-call');
  await navigate(page, 'On-call', 'Commanders');
  await sees(page.getByRole('row', { name: 'Incident commanders' }), 'Noor Haddad');
  await look(page, 'commanders-tab');
}

export async function followChecklist(server) {
  const journey = { server, ...(await firstPage(server)), mail: await mailbox() },
    { page } = journey;

  step('the muted phone');
  await follow(page, 'Test on your muted phone');
  await button(page.getByRole('dialog', { name: 'Test on your muted phone' }), 'Close').click();
  await backToSetup(page);
  await page.getByLabel('Public URL', { exact: true }).waitFor();

  for (const part of [urlAndEmail, invitation, rotation, commanders, joining]) await part(journey);
  const integration = await monitoring(journey);
  await resilience(journey);
  await firstIncident(journey, integration);
}
