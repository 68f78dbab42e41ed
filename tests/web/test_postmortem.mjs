// SPDX-License-Identifier: Apache-2.0
// A post-mortem's two versions: written, previewed, published and read, in the console and the CLI.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { goTo, look, sees, step, until, withServer } from './harness.mjs';
import { mailbox } from './mailbox.mjs';
import { assertPlain } from './plain_text.mjs';

const HAPPENED = `Checkout retried the **card gateway** until its pool was empty.

## Root cause
Deploy 4812 removed the \`timeout\` on db-secret-7. <script>alert(1)</script>

| Region | Failed payments |
|---|---|
| Europe | 31% |
| Americas | 2% |`;

await withServer(async (server) => {
  const cli = (...words) => server.cli('ricardo', ...words);
  const call = (method, request) => server.call('ricardo', method, request);
  const mail = await mailbox();
  await server.addUser('blake', 'commander', 'Blake Turner');
  await server.addUser('chris', 'responder', 'Chris Okafor');
  await server.addUser('keiko', 'viewer', 'Keiko Sato');
  await call('ProviderService/CreateProvider', { provider: mail.provider });
  const contact = await cli('contact', 'add', 'email', 'chris@example.org', '--user', 'chris', '-q');
  await cli('contact', 'verify', contact, await mail.take('chris@example.org', /\b\d{6}\b/));
  await cli('site', 'create', 'status', 'https://status.example.org', '--group', 'Payments');
  await cli('stakeholder', 'create', 'company', '--email', 'staff@example.org', '--internal-postmortems');
  await server.cli('blake', 'incident', 'declare', 'Card payments fail');
  await server.call('blake', 'IncidentService/AddNote', { incidentId: 'INC-1', text: 'Rolled back **deploy 4812**' });
  await server.cli('blake', ...'sitrep post 1 --broken Cards --impact Some --doing Rollback --who Blake'.split(' '));
  for (const [from, to] of [
    ['blake', 'ricardo'],
    ['ricardo', 'blake'],
  ]) {
    await server.cli(from, 'ic', 'offer', '1', to);
    await server.cli(to, 'ic', 'accept', '1');
  }
  await server.cli('blake', 'incident', 'resolve', '1');

  const page = await server.open('blake', '/i/1/review', { timezoneId: 'Europe/Prague' });
  const click = (name, role = 'button') => page.getByRole(role, { name }).first().click();
  const field = (name) => page.getByRole('textbox', { name });
  const dialog = page.getByRole('dialog');
  const read = async () => (await call('PostmortemService/GetPostmortem', { incidentId: 'INC-1' })).postmortem;
  async function confirm(name) {
    await dialog.getByRole('button', { name }).click();
    await dialog.waitFor({ state: 'detached' });
  }

  step('the owner writes the internal version and previews it');
  await field('What happened').fill(HAPPENED);
  await field('What we are changing').fill('- Restore the timeout\n- Practise the switch every month');
  await page.getByRole('checkbox', { name: /Rolled back deploy 4812/ }).check();
  await look(page, 'postmortem-picks');
  await page.getByRole('checkbox', { name: /itrep/ }).uncheck();
  await click('Select sitreps and handoffs');
  await sees(page, '6 selected');
  await click('Add action item');
  await page.getByLabel('Title').fill('Switch gateways after three timeouts');
  await page.getByLabel('Owner').selectOption('chris');
  await confirm('Add');
  await until('the email to the owner', () =>
    mail.emails.some(({ to, text }) => to === 'chris@example.org' && text.includes('Switch gateways')),
  );
  await look(page, 'postmortem-editor');
  await click('Preview');
  await page.getByRole('heading', { name: 'Root cause', level: 3 }).waitFor();
  await page.getByRole('cell', { name: '31%' }).waitFor();
  await sees(page, '<script>alert(1)</script>');

  step('an apology from a script does not put that text on the status page');
  await cli('postmortem', 'apology', '1', 'We are sorry.');
  await assert.rejects(cli('postmortem', 'publish', '1', '--status-site'), /public-happened/);

  step('publishing names the stakeholders, and sends them the text');
  await click('Publish');
  await sees(dialog, 'staff@example.org');
  assert.equal(await dialog.getByRole('textbox').count(), 0);
  await look(page, 'postmortem-publish');
  await confirm('Publish');
  await sees(page, 'Published internally');
  await mail.take('staff@example.org', /until its pool was empty/);
  await look(page, 'postmortem-internal');
  const [file] = await Promise.all([page.waitForEvent('download'), click('Export as HTML')]);
  const html = fs.readFileSync(await file.path(), 'utf8');
  assert.match(html, /CES?T[^]*Blake Turner[^]*<strong>card gateway<\/strong>[^]*Chris Okafor/);
  assert.doesNotMatch(html, /<script|\*\*/);
  const exported = await page.context().browser().newPage();
  await exported.setContent(html);
  await look(exported, 'postmortem-export');
  await exported.close();

  step('the public version has its own text, and only what was read is published');
  await click('Public', 'link');
  await click('Edit');
  assert.equal(await field('What happened').inputValue(), '');
  await field('Title').fill('Why card payments failed in Europe');
  await field('Apology').fill('One in three card payments failed. **Nobody was charged.** We are sorry.');
  await field('What happened').fill('Our main **card gateway** began to answer slowly.');
  await click('Copy the internal text');
  await click('Publish');
  await sees(dialog, 'Some of this text is the same');
  await sees(dialog, 'began to answer slowly');
  await look(page, 'postmortem-publish-public');
  await cli('postmortem', 'public-remedy', '1', 'We now switch gateways.');
  await dialog.getByRole('button', { name: 'Publish' }).click();
  await sees(dialog, 'Someone else has just changed the text');
  await sees(dialog, 'We now switch gateways.');
  await confirm('Publish');
  await page.getByRole('link', { name: 'View on the status page' }).waitFor();
  await mail.take('staff@example.org', /began to answer slowly/);
  await click('Preview');
  await look(page, 'postmortem-public');
  const forCustomers = await cli('postmortem', 'export', '1', '--only', 'public');
  assert.match(forCustomers, /^# Why card payments failed in Europe/);
  assert.doesNotMatch(forCustomers, /db-secret-7|Blake|INC-1/);
  assert.match(await cli('log', 'search', 'slowly'), /INC-1/);

  step('colleagues read a document');
  for (const user of ['chris', 'keiko']) {
    const reader = await server.open(user, '/i/1/review');
    await reader.getByRole('heading', { name: 'Root cause' }).waitFor();
    assert.equal(await reader.locator('main :is(textarea, input)').count(), 0);
    assert.equal(await reader.getByRole('button', { name: 'Edit', exact: true }).count(), user === 'chris' ? 1 : 0);
    await assertPlain(reader);
    await reader.close();
  }

  step('the public version is removed, and the internal version stays published');
  await click('Remove from the status page');
  await confirm('Remove');
  const { onStatusSite, state } = await read();
  assert.deepEqual([onStatusSite, state], [undefined, 'POSTMORTEM_STATE_PUBLISHED']);

  step('the CLI writes both versions, and editing and publishing the internal one leaves the public version alone');
  await cli('incident', 'declare', 'Logins fail');
  await cli('incident', 'resolve', '2');
  await cli('postmortem', 'apology', '2', 'We apologise.');
  await cli('postmortem', 'happened', '2', 'A certificate expired.');
  await cli('postmortem', 'remedy', '2', 'It renews itself.');
  await cli('postmortem', 'public-happened', '2', 'A certificate expired.');
  await cli('postmortem', 'public-remedy', '2', 'It renews itself.');
  await cli('postmortem', 'publish', '2', '--status-site');
  await goTo(page, '/postmortems');
  await page.getByRole('row', { name: /Logins fail.*Published.*On status page/ }).waitFor();
  await look(page, 'postmortems');
  await click('Logins fail', 'link');
  await sees(page, 'It renews itself.');
  await click('Edit');
  await field('What happened').fill('Chris forgot the certificate.');
  await click('Public', 'link');
  await sees(page.getByRole('article'), 'A certificate expired.');
  await until('the edit', async () => /Chris forgot/.test(await cli('postmortem', 'show', '2')));
  await cli('postmortem', 'publish', '2');
  assert.match(await cli('postmortem', 'export', '2', '--only', 'public'), /Published[^]*A certificate expired/);
  await cli('postmortem', 'withdraw', '2');
  await sees(page, 'Not published');
  await goTo(page, '/actions');
  await sees(page, 'Switch gateways after three timeouts');
  await look(page, 'action-items');
});
