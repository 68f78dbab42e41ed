// SPDX-License-Identifier: Apache-2.0
// A holiday followed by a schedule edit, a swap that makes somebody their own backup, and the other places that warn.
import assert from 'node:assert/strict';
import { acceptWarnings, changeShift, showProblems } from './forms.mjs';
import { DESK, goTo, look, PHONE, receiver, sees, step, withServer } from './harness.mjs';
import { manage } from './people.mjs';

const DAY = 86_400_000,
  START = Date.now();
const day = (n) => new Date(START + n * DAY).toISOString().slice(0, 10);
const press = (scope, name) => scope.getByRole('button', { name, exact: true }).first().click();
const region = (page, name) => page.getByRole('region', { name, exact: true });
const dialog = (page) => page.getByRole('dialog');
const PEOPLE = { blake: 'Blake Turner', priya: 'Priya Nair', dana: 'Dana Novak', chris: 'Chris Stolt' };

await withServer(async (server) => {
  const call = (method, request) => server.call('ricardo', method, request);
  const onCall = async (schedule, n) =>
    (await call('ScheduleService/GetOnCall', { schedule, at: `${day(n)}T12:00:00Z` })).onCall[0].users?.join();
  const phones = await receiver();
  const notified = (user, text) => phones.take((message) => message.user === user && message.title.includes(text));

  async function logIn(owner, options) {
    const page = await server.stranger(options);
    const { url } = await call('SessionService/CreateLoginLink', { owner, next: '/time-off' });
    await page.goto(url.slice(url.indexOf('/login/')));
    await page.getByRole('button', { name: 'Log in as' }).click();
    await page.getByRole('heading', { name: 'Time off', exact: true }).waitFor();
    return page;
  }

  const admin = await server.login();
  await call('ProviderService/CreateProvider', {
    provider: { name: 'phones', channel: 'CHANNEL_WEBHOOK', url: phones.url },
  });
  for (const [user, displayName] of Object.entries(PEOPLE)) {
    await call('AccessService/GrantRole', { name: user, displayName, kind: 'ACTOR_KIND_USER', role: 'ROLE_RESPONDER' });
    const { contact } = await call('ContactService/CreateContact', {
      contact: { user, channel: 'CHANNEL_WEBHOOK', address: user },
    });
    const code = /\b\d{6}\b/.exec((await phones.take('code')).title)[0];
    await call('ContactService/VerifyContact', { contactId: contact.id, code });
  }
  // Weeks begin on days -2, 5, 12, 19, ...
  for (const [name, displayName, users] of [
    ['primary', 'Primary', ['blake', 'priya', 'dana', 'chris']],
    ['secondary', 'Secondary', ['priya', 'chris', 'blake', 'dana']],
  ]) {
    const layers = [{ users, unit: 'TURN_UNIT_WEEK', firstHandover: `${day(-2)}T09:00` }];
    await call('ScheduleService/CreateSchedule', { schedule: { name, displayName, timeZone: 'UTC', layers } });
  }
  await call('PolicyService/CreatePolicy', {
    policy: { name: 'web', displayName: 'Web', steps: [{ schedules: ['primary'] }, { schedules: ['secondary'] }] },
  });
  const dana = await logIn('dana', { viewport: PHONE }),
    blake = await logIn('blake');

  step('a swap that makes Blake his own backup warns Dana before she asks, and Blake before he accepts');
  await goTo(dana, '/oncall/primary');
  await changeShift(dana, 'Swap', region(dana, 'Your shifts'));
  await dialog(dana).getByRole('group', { name: 'Suggestions' }).getByText('Chris Stolt').waitFor();
  await dana.getByLabel('Swap with').selectOption({ label: 'Blake Turner (would be their own backup)' });
  await sees(dialog(dana), /Blake Turner. would be their own backup/);
  await look(dana, 'swap-own-backup');
  await press(dana, 'Send request');
  await goTo(blake, '/oncall/primary');
  await press(region(blake, 'Cover requests'), 'Accept');
  await sees(dialog(blake), 'You would be your own backup');
  await sees(dialog(blake), /Primary. and .Secondary/);
  await look(blake, 'accept-own-backup');
  assert.equal(await onCall('primary', 14), 'dana');
  await press(blake, 'Accept anyway');
  await notified('dana', 'accepted your swap request');
  assert.deepEqual([await onCall('primary', 14), await onCall('secondary', 14)], ['blake', 'blake']);

  step('the dashboard and the timeline show that conflict, and an override resolves it');
  await goTo(admin, '/');
  await showProblems(admin);
  await sees(admin, /Blake Turner is their own backup: on call in both Primary and Secondary/);
  await goTo(admin, `/oncall?range=week&from=${day(12)}`); // ends before the conflict does
  await sees(region(admin, 'Conflicts'), new RegExp(`to \\w+ ${+day(19).slice(8)} \\w+ 09:00`));
  await look(admin, 'conflict-beyond-view');
  await goTo(admin, '/oncall');
  await press(region(admin, 'Conflicts'), 'Override');
  await dialog(admin).getByRole('button', { name: 'Dana Novak' }).click();
  await sees(dialog(admin), /Dana Novak. would be on call from/);
  await look(admin, 'override-dialog');
  await acceptWarnings(admin);
  await press(admin, 'Save override');
  await region(admin, 'Conflicts').waitFor({ state: 'detached' });
  assert.deepEqual([await onCall('secondary', 14), await onCall('secondary', 18)], ['dana', 'dana']);

  step('Dana adds a holiday in which she has no shifts');
  await goTo(dana, '/time-off');
  await press(dana, 'Add time off');
  await dana.getByLabel('First day away').fill(day(6));
  await dana.getByLabel('Last day away').fill(day(9));
  await dana.getByLabel('Reason').fill('Holiday in Peru');
  await sees(dana, 'No shifts on these days');
  await press(dana, 'Save time off');
  await sees(region(dana, 'Upcoming time off'), 'Not on call');

  step('removing Priya moves a shift into that holiday: the editor warns, and saving requests cover');
  await goTo(admin, '/oncall/primary/edit');
  await admin.getByRole('button', { name: /^Remove .*Priya/ }).click();
  await sees(admin, /Dana Novak. would be on call during their time off/);
  await sees(admin, 'If you save, Watchfire requests cover');
  await admin.setViewportSize(PHONE);
  await sees(
    admin.locator('footer', { has: admin.getByRole('button', { name: 'Save schedule' }) }),
    'during their time off',
  );
  await look(admin, 'editor-time-off');
  await admin.setViewportSize(DESK);
  await press(admin, 'Save schedule');
  await notified('dana', 'shifts during your time off in Primary');
  await notified('blake', 'Dana Novak asks someone to cover a shift in Primary');
  await sees(region(dana, 'Upcoming time off'), 'Cover requested for 1 shift');
  assert.equal(await onCall('primary', 7), 'dana');
  await press(region(blake, 'Cover requests'), 'Accept');
  await sees(region(dana, 'Upcoming time off'), 'Not on call');
  assert.equal(await onCall('primary', 7), 'blake');

  step('a holiday in two schedules is one request, which Chris accepts in two parts');
  await press(dana, 'Add time off');
  await dana.getByLabel('First day away').fill(day(20));
  await dana.getByLabel('Last day away').fill(day(30));
  await sees(dana, 'Cover will be requested for 2 shifts');
  await look(dana, 'add-time-off');
  await press(dana, 'Save time off');
  const chris = await logIn('chris');
  await sees(chris, 'to cover 2 shifts during time off');
  assert.equal(await region(chris, 'Cover requests').getByRole('listitem').count(), 1);
  await look(chris, 'time-off');
  await press(chris, 'Accept part');
  await chris.getByLabel('Until').fill(`${day(22)}T00:00`);
  await look(chris, 'accept-part');
  await press(dialog(chris), 'Accept');
  await notified('dana', 'Chris Stolt accepted your cover request in Secondary');
  assert.deepEqual([await onCall('secondary', 21), await onCall('secondary', 22)], ['chris', 'dana']);
  await press(chris, 'Accept all');
  await region(chris, 'Cover requests').waitFor({ state: 'detached' });
  assert.deepEqual([await onCall('secondary', 22), await onCall('primary', 30)], ['chris', 'chris']);

  step('Dana stays a day longer, and then deletes that holiday');
  const later = region(dana, 'Upcoming time off').getByRole('listitem').last();
  await press(later, 'Edit');
  await dana.getByLabel('Last day away').fill(day(31));
  await press(dana, 'Save time off');
  await sees(chris, /Dana Novak. asked everyone to cover/);
  await press(later, 'Delete');
  await press(dana, 'Delete time off');
  await region(chris, 'Cover requests').waitFor({ state: 'detached' });

  step('offboarding warns of the successor’s conflicts');
  await goTo(admin, '/people');
  await manage(admin, 'Priya Nair', 'Offboard…');
  await sees(dialog(admin).locator('footer'), /ricardo.* cannot be paged/i);
  await press(admin, 'Cancel');

  step('the responder picker says who has time off');
  await call('ScheduleService/RequestTimeOff', { user: 'chris', endsAt: `${day(3)}T00:00:00Z` });
  await server.cli('ricardo', 'incident', 'declare', 'Checkout fails');
  await goTo(admin, '/i/1');
  await press(admin, 'Add responders');
  await dialog(admin).getByRole('combobox').fill('Chris');
  await admin.getByRole('option', { name: /Chris Stolt.*Time off until/ }).click();
  await sees(dialog(admin), /has time off until .*, and is paged anyway/);
  await look(admin, 'responder-time-off');
});
