// SPDX-License-Identifier: Apache-2.0
// Two of three servers are dead. A commander without a session is paged on a phone, and runs the incident from there.
import assert from 'node:assert/strict';
import { look, PHONE, sees, step, until, withCluster } from './harness.mjs';
import { mailbox } from './mailbox.mjs';

const TAPS_MAX = 10; // from the page to a sent sitrep, apart from typing
const addressOf = (user) => `${user}@example.org`;

await withCluster(async (cluster) => {
  const admin = (...words) => cluster.cli('ricardo', ...words);
  const { emails, provider, take, takeEmail } = await mailbox();
  const [last, ...others] = cluster.nodes;
  await cluster.call('ricardo', 'ProviderService/CreateProvider', { provider });
  await admin('settings', 'set', '--public-url', `https://127.0.0.1:${others[0].port}`);
  for (const user of ['blake', 'chris']) {
    await admin('user', 'email', user, addressOf(user));
    const contact = await cluster.cli(user, 'contact', 'add', 'email', addressOf(user), '-q');
    await cluster.cli(user, 'contact', 'verify', contact, await take(addressOf(user), /\b\d{6}\b/));
  }
  await cluster.call('ricardo', 'StakeholderService/CreateStakeholder', {
    stakeholder: { name: 'board', emails: [addressOf('board')], minSeverity: 'SEVERITY_SEV1' },
  });
  await cluster.call('ricardo', 'StakeholderService/CreateStakeholder', {
    stakeholder: { name: 'staff', emails: [addressOf('staff')] },
  });
  await admin('site', 'create', 'status', 'https://status.example.org', '--group', 'Shop', '--mail', provider.name);
  await cluster.call('ricardo', 'SiteService/CreateSubscriber', { subscriber: { address: addressOf('customer') } });
  await admin('incident', 'declare', 'Checkout fails', '--severity', 'sev3', '--group', 'Shop');
  await take(addressOf('staff'), /Checkout fails/);
  await until('the last server to know all that', async () => {
    const stale = { incidentId: 'INC-1', read: { stale: true } };
    return (await cluster.call('ricardo', 'IncidentService/GetIncident', stale, last)).incident;
  });
  for (const node of others) await cluster.kill(node);

  let taps = 0;
  const tap = (page, name, role = 'button') => (taps++, page.getByRole(role, { name }).first().click());
  const follow = (page, url) => (taps++, page.goto(url));
  async function logIn(page, user) {
    await sees(page, 'only on this server');
    await look(page, 'last-login');
    await until('the focus', () => page.getByLabel('Work email').evaluate((field) => field === document.activeElement));
    await page.keyboard.insertText(addressOf(user));
    await tap(page, 'Email me a login link');
    await follow(page, await take(addressOf(user)));
    await tap(page, 'Log in as');
  }

  step('the paged commander logs in, takes command and sends a sitrep');
  await admin('page', 'blake', 'Two regions are down', '--incident', '1', '--timeout', '60s');
  const blake = await cluster.stranger({ at: last, viewport: PHONE });
  await follow(blake, await take(addressOf('blake'), /http\S+\/a\/\S+/));
  await look(blake, 'last-page');
  await tap(blake, /incident|console/i, 'link');
  await logIn(blake, 'blake');
  await sees(blake, 'take command to send updates');
  await look(blake, 'last-incident');
  await tap(blake, 'Take command');
  await blake.getByRole('dialog').getByRole('button', { name: 'Take command without quorum', exact: true }).waitFor();
  await look(blake, 'last-take-command');
  await tap(blake, 'Take command without quorum');
  await sees(blake, 'Acting commander');
  await look(blake, 'last-acting');
  await tap(blake, 'Write sitrep');
  for (const label of ['Impact', 'What is being done'])
    await blake.getByRole('textbox', { name: label }).fill('Nobody can pay');
  await sees(blake, 'Post sitrep without quorum');
  await look(blake, 'last-sitrep');
  await tap(blake, 'Post sitrep without quorum');
  const { body } = await takeEmail(addressOf('staff'), ({ text }) => text.includes('Nobody can pay'));
  assert.match(body.replace(/\s+/g, ' '), /could not reach each other.*Blake \(acting\)/);
  step(`that took ${taps} taps`);
  assert.ok(taps <= TAPS_MAX);

  step('what needs a quorum is disabled, with that reason');
  await tap(blake, 'More actions');
  const resolve = blake.getByRole('button', { name: 'Resolve', exact: true, description: /^Needs a quorum/ });
  assert.ok(await resolve.isDisabled());
  await look(blake, 'last-menu');

  step('he gives a colleague Communications, and raises the severity');
  await tap(blake, 'Offer a role');
  const dialog = blake.getByRole('dialog');
  await dialog.getByLabel('To').selectOption('chris');
  await dialog.getByLabel('Role').selectOption('3');
  await tap(blake, 'Offer without quorum');
  await tap(blake, 'Severity: SEV3');
  assert.ok(await blake.getByRole('button', { name: /^SEV4/ }).isDisabled());
  await tap(blake, /^SEV1/);
  await sees(dialog, 'board');
  await tap(blake, 'Change severity without quorum');
  await take(addressOf('board'), /SEV1/);

  step('the colleague accepts, and posts to customers');
  const chris = await cluster.stranger({ at: last, viewport: PHONE });
  await follow(chris, await take(addressOf('chris'), /http\S+\/a\/\S+/));
  await tap(chris, 'Review the offer', 'link');
  await logIn(chris, 'chris');
  await sees(chris, 'offers you');
  await look(chris, 'last-offer');
  await tap(chris, /^Accept/);
  await tap(chris, 'Post status update');
  await chris.getByLabel('What customers read').fill('Payments are failing.');
  await sees(chris, 'Post to customers without quorum');
  await look(chris, 'last-status');
  const button = await chris.getByRole('button', { name: 'Post to customers' }).boundingBox();
  const notice = await chris.getByRole('region', { name: 'Send without a quorum' }).boundingBox();
  assert.ok(button.width <= notice.width + 1, 'the long button fits its form');
  await tap(chris, 'Post to customers without quorum');
  await take(addressOf('customer'), /Payments are failing/);

  step('the regions return to one history, and a draft survives the new login');
  await tap(blake, /^Write sitrep/);
  await blake.getByRole('textbox', { name: 'Impact' }).fill('An unsent draft');
  for (const node of others) await cluster.start(node);
  await sees(blake, 'The quorum is back');
  const history = async (node) =>
    (await cluster.call('ricardo', 'LogService/ListEvents', { incidentId: 'INC-1' }, node)).events
      .filter(({ noQuorum }) => noQuorum)
      .map(({ actor, noQuorum, role, updated, sitrep }) =>
        [actor.name, role?.action ?? updated?.severity ?? (sitrep ? 'sitrep' : 'status'), noQuorum.superseded].join(
          ' ',
        ),
      );
  await until('the merge', async () => (await history(last)).length >= 6);
  for (const node of cluster.nodes)
    assert.deepEqual(await history(node), [
      'blake ROLE_ACTION_TAKEN ',
      'blake sitrep ',
      'blake ROLE_ACTION_OFFERED ',
      'blake SEVERITY_SEV1 ',
      'chris ROLE_ACTION_ACCEPTED ',
      'chris status ',
    ]);
  await blake.getByText('Acting commander').first().waitFor({ state: 'detached' });
  await look(blake, 'last-merged');
  await tap(blake, 'Log in again', 'link');
  await blake.getByLabel('Work email').fill(addressOf('blake'));
  await tap(blake, 'Email me a login link');
  const link = await take(addressOf('blake'));
  await follow(blake, link.slice(link.indexOf('/login/')));
  await tap(blake, 'Log in as');
  await tap(blake, 'More actions');
  await tap(blake, 'Write a sitrep');
  assert.equal(await blake.getByRole('textbox', { name: 'Impact' }).inputValue(), 'An unsent draft');
  assert.deepEqual(
    emails.filter(({ to, text }) => to === addressOf('customer') && text.includes('Payments are failing')),
    [],
  );
});
