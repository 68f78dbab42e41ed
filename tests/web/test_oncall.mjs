// SPDX-License-Identifier: Apache-2.0
// A team sets up its schedule and escalation policy in the browser, and Ana goes on holiday. No CLI call is made.
import assert from 'node:assert/strict';
import { acceptWarnings, changeShift } from './forms.mjs';
import { goTo, look, PHONE, receiver, sees, step, withServer } from './harness.mjs';

const DAY = 86_400_000,
  START = Date.now();
const day = (n) => new Date(START + n * DAY).toISOString().slice(0, 10);
const press = (scope, name) => scope.getByRole('button', { name, exact: true }).first().click();
const region = (page, name) => page.getByRole('region', { name });

async function pick(field, text) {
  await field.fill(text);
  await field.page().getByRole('listbox').getByRole('option', { name: text }).first().click();
  await field.blur();
}

await withServer(async (server) => {
  const call = (method, request) => server.call('ricardo', method, request);
  const onCall = async (n) =>
    (
      await call('ScheduleService/GetOnCall', { schedule: 'platform', at: `${day(n)}T12:00:00Z` })
    ).onCall[0].users?.join();
  const phones = await receiver();
  const notified = (user, text) => phones.take((message) => message.user === user && message.title.includes(text));

  async function join(name, displayName, role, options) {
    await call('AccessService/GrantRole', { name, displayName, kind: 'ACTOR_KIND_USER', role });
    const page = await server.stranger(options);
    const { url } = await call('SessionService/CreateLoginLink', { owner: name, next: '/oncall' });
    await page.goto(url.slice(url.indexOf('/login/')));
    await page.getByRole('button', { name: 'Log in as' }).click();
    await sees(page, 'No schedules yet');
    return page;
  }

  const admin = await server.login();
  const ana = await join('ana', 'Ana Lima', 'ROLE_RESPONDER', { viewport: PHONE });
  const blake = await join('blake', 'Blake Turner', 'ROLE_RESPONDER');
  const viewer = await join('vic', 'Vic', 'ROLE_VIEWER');
  await call('ProviderService/CreateProvider', {
    provider: { name: 'phones', channel: 'CHANNEL_WEBHOOK', url: phones.url },
  });
  for (const user of ['ana', 'blake']) {
    const { contact } = await call('ContactService/CreateContact', {
      contact: { user, channel: 'CHANNEL_WEBHOOK', address: user },
    });
    await call('ContactService/VerifyContact', {
      contactId: contact.id,
      code: /\b\d{6}\b/.exec((await phones.take('code')).title)[0],
    });
  }

  step('a schedule is previewed and created');
  await goTo(admin, '/oncall');
  await admin.getByRole('link', { name: 'Create schedule' }).click();
  await admin.getByLabel('Name', { exact: true }).fill('Platform');
  await press(admin, 'Open full editor');
  await admin.getByLabel('First handoff').fill(`${day(-2)}T09:00`);
  await pick(admin.getByLabel('People, in rotation order'), 'Ana');
  await sees(admin, /Saving notifies .Ana Lima/);
  await sees(admin, /ricardo. cannot be paged/);
  await press(admin, 'Create schedule');
  await notified('ana', 'gave you new shifts in Platform');

  step('an edit shows what changes for whom, and changes nothing until it is saved');
  await admin.getByRole('link', { name: 'Edit schedule' }).click();
  await pick(admin.getByLabel('People, in rotation order'), 'Blake');
  await sees(region(admin, 'What changes for whom'), 'No longer on call');
  await look(admin, 'schedule-editor');
  assert.equal(await onCall(13), 'ricardo');
  await press(admin, 'Save schedule');
  await notified('ana', 'changed your shifts');
  assert.equal(await onCall(13), 'blake');

  step('Ana is away in half a year: both of her shifts are found');
  await press(ana, 'Add time off');
  await ana.getByLabel('First day away').fill(day(175));
  await ana.getByLabel('Last day away').fill(day(196));
  await ana.getByLabel('Reason').fill('Holiday in Peru');
  await sees(ana, 'Cover will be requested for 2 shifts');
  await press(ana, 'Save time off');
  await notified('blake', 'Ana Lima asks someone to cover 2 shifts in Platform');
  await sees(blake, 'Holiday in Peru');
  await look(blake, 'oncall');

  step('Blake accepts one shift and declines the other; Ricardo takes it, although he cannot be paged');
  await press(blake, 'Accept part');
  await blake.getByRole('combobox', { name: 'Shifts' }).selectOption({ index: 1 });
  await press(blake.getByRole('dialog'), 'Accept');
  await notified('ana', 'Blake Turner accepted your cover request');
  await sees(region(blake, 'Cover requests'), /to cover\s+Platform/);
  await press(blake, 'Decline');
  await notified('ana', 'Blake Turner declined your cover request');
  await sees(ana, 'Declined by');
  await press(admin, 'Accept');
  await sees(admin, 'You would be on call, but cannot be paged');
  await press(admin, 'Accept anyway');
  await notified('ana', 'ricardo accepted');
  assert.deepEqual(await Promise.all([174, 175, 196, 197].map(onCall)), ['ana', 'blake', 'ricardo', 'ana']);

  step('a request to one person is declined, and a swap is accepted');
  await changeShift(ana, 'Request cover', region(ana, 'Your shifts'));
  await ana.getByLabel('Ask').selectOption('blake');
  await press(ana, 'Send request');
  await press(blake, 'Decline');
  await notified('ana', 'The shift is still yours');
  await changeShift(ana, 'Swap', region(ana, 'Your shifts'));
  await ana.getByLabel('Swap with').selectOption('blake');
  await ana.getByLabel('in return').selectOption({ index: 0 });
  await look(ana, 'swap');
  await press(ana, 'Send request');
  await sees(blake, 'In return');
  await press(blake, 'Accept');
  await notified('ana', 'accepted your swap request');
  assert.deepEqual(await Promise.all([6, 13].map(onCall)), ['blake', 'ana']);

  step('an override is previewed and leaves a gap, which Blake fills; Ana takes the running shift');
  await acceptWarnings(admin);
  await changeShift(admin, 'Override');
  await admin.getByRole('combobox', { name: 'On call' }).selectOption('');
  await admin.getByLabel('Instead of').selectOption('blake');
  await sees(admin, /Nobody would be on call/);
  assert.equal(await onCall(6), 'blake');
  await look(admin, 'override');
  await press(admin, 'Save override');
  await notified('blake', 'took you off call');
  await blake.getByRole('link', { name: 'Platform', exact: true }).click();
  await press(blake, 'Fill gap');
  await press(blake, 'Save override');
  await acceptWarnings(ana);
  await goTo(ana, '/schedules');
  await changeShift(ana, 'Override');
  assert.deepEqual(
    await ana
      .getByRole('combobox', { name: 'On call' })
      .locator('option')
      .evaluateAll((all) => all.map(({ value }) => value)),
    ['ana'],
  );
  await sees(ana, /Ana Lima. would be on call .* instead of .ricardo/);
  await look(ana, 'override-for-oneself');
  await press(ana, 'Save override');
  await sees(ana, 'You are on call in Platform');
  assert.equal(await onCall(6), 'blake');

  step('the month view has a colour per person');
  await press(blake, 'Next month');
  await blake.getByText('Layers', { exact: true }).click();
  await region(blake, 'Calendar').getByRole('button', { name: 'Ana Lima' }).first().waitFor();
  await look(blake, 'schedule');
  const bars = await blake
    .locator('.shift')
    .evaluateAll((all) =>
      all.map((bar) => [bar.parentElement.title.split(':')[0], getComputedStyle(bar).backgroundColor]),
    );
  assert.deepEqual([new Set(bars.map(String)).size, new Set(bars.map(([, colour]) => colour)).size], [3, 3]);

  step('an escalation policy is created and edited with a preview');
  await goTo(admin, '/policies/new?schedule=platform');
  await admin.getByLabel('Name', { exact: true }).fill('Web');
  assert.equal(await admin.getByLabel('Repeat all steps').inputValue(), '2');
  await sees(region(admin, 'Who is paged'), 'Ana Lima');
  await press(admin, 'Create escalation policy');
  await admin.getByRole('link', { name: 'Web', exact: true }).click();
  await press(admin, 'Add step');
  await pick(admin.getByLabel('Who to page').last(), 'Blake');
  await sees(admin, 'Paged after 5 min');
  await sees(region(admin, 'What this changes'), /Step 2 .* will page .?Blake Turner/);
  await sees(admin, 'triggered alerts keep their step');
  await look(admin, 'policy-editor');
  await press(admin, 'Save escalation policy');
  await sees(admin, 'On call in platform → Blake Turner');

  step('the schedule joins the commander rotation');
  await goTo(admin, '/oncall/platform/edit');
  await admin.getByLabel('Part of the commander rotation').check();
  await press(admin, 'Save schedule');
  await admin.getByRole('link', { name: 'Edit schedule' }).waitFor();
  await goTo(admin, '/oncall/settings/commanders');
  await sees(admin.getByRole('row', { name: 'Platform Commander rotation' }).getByRole('cell').nth(1), 'Ana Lima');
  await look(admin, 'commanders');

  step('a viewer gets no write controls');
  const writes = /Create|Edit|Save|Delete|Cancel|Accept|Override$|Request cover|Swap$|Time off|Remove|Add/;
  for (const [path, text] of [
    ['/oncall', 'Paged first'],
    ['/schedules', 'On call now'],
    ['/oncall/platform', 'Overrides'],
    ['/policies/web', 'Paged after'],
    ['/oncall/settings/commanders', 'On call now'],
  ]) {
    await goTo(viewer, path);
    await sees(viewer, text);
    const main = viewer.locator('main'),
      noShift = main.locator(':not([data-until])'); // a shift's name says if it comes from an override
    for (const role of ['button', 'link'])
      assert.deepEqual(await main.getByRole(role, { name: writes }).and(noShift).allTextContents(), [], path);
  }

  step('the policy and the schedule are deleted');
  for (const [path, noun] of [
    ['/policies/web', 'escalation policy'],
    ['/oncall/platform/edit', 'schedule'],
  ]) {
    await goTo(admin, path);
    await press(admin, 'Delete');
    await press(admin, `Delete ${noun}`);
    await sees(admin, /^No .* yet$/);
  }
});
