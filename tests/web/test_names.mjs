// SPDX-License-Identifier: Apache-2.0
// Names instead of IDs: deriving IDs, trimming, live names, conflicts, invitations into a team, and former users.
import assert from 'node:assert/strict';
import { formSteps } from './forms.mjs';
import { goTo, look, receiver, sees, step, until, withServer } from './harness.mjs';
import { assertPlain, problemsIn } from './plain_text.mjs';

const IDS = ['platform-24-7', 'checkout-api', 'dana.n', 'blake.t'];

function theCheckFindsEachKind() {
  for (const text of ['On call in platform-24-7', 'by key-132', 'Run: watchfire ic accept 1', '## Cause', 'a **b**'])
    assert.equal(problemsIn(text, IDS).length, 1, text);
  assert.deepEqual(problemsIn('Watchfire paged Dana: https://example.org/oncall/platform-24-7', IDS), []);
}

async function derivedIds({ page, call, field, press, setId, submit, errorAt }) {
  await goTo(page, '/teams/new');
  await press('Create team');
  assert.equal(await field('Name').evaluate((input) => input.validity.valueMissing), true);
  const long = 'x'.repeat(70);
  for (const [name, id] of [
    [' Zürich Straße\u200b ', 'zurich-strasse'],
    ['Zurich strasse', 'zurich-strasse-2'],
    ['Платежи', 'platezhi'],
    ['支付', 'id-*'],
    [long, long.slice(0, 63)],
    [`${long}!`, `${long.slice(0, 61)}-2`],
  ]) {
    await goTo(page, '/teams/new');
    await field('Name').fill(name);
    await submit('Create team', `/teams/${id}`);
    await sees(page, 'The team has no members');
  }
  assert.equal((await call('TeamService/GetTeam', { name: 'zurich-strasse' })).team.displayName, 'Zürich Straße');

  await goTo(page, '/teams/new');
  await field('Name').fill('Платежи');
  await sees(page, 'This name is already in use');
  await look(page, 'form-id');
  await setId(' zurich-strasse ');
  await field('Name').fill('Payments');
  await press('Create team');
  await errorAt('ID', 'Zürich Straße already has this ID');
  await look(page, 'form-id-taken');
  await setId('pay');
  await submit('Create team', '/teams/pay');
}

async function pastedValues({ page, call, field, press, submit }) {
  const hook = await receiver();
  await goTo(page, '/providers/new');
  await page.getByRole('radio', { name: 'Webhook' }).check();
  await look(page, 'provider-types');
  await field('URL').fill(`  ${hook.url} `);
  await submit('Create provider', '/providers/webhook');
  assert.equal((await call('ProviderService/GetProvider', { name: 'webhook' })).provider.url, hook.url);
  await goTo(page, '/me?add=1');
  await page.getByLabel('Channel').selectOption({ label: 'Webhook' });
  await page.getByRole('dialog').getByRole('textbox').fill(' phone ');
  await press('Send code');
  const [, first, second] = /code is (\d{3})(\d{3})/.exec(JSON.stringify(await hook.take('code')));
  await field('Verification code').fill(` ${first} ${second} `);
  await page.keyboard.press('Enter');
  await page.getByRole('button', { name: 'Test: Webhook phone' }).waitFor();
}

async function liveNames({ page, call }) {
  await goTo(page, '/policies');
  await sees(page, 'On call in Platform around the clock');
  await call('ScheduleService/UpdateSchedule', { schedule: { name: 'platform-24-7', displayName: 'Platform' } });
  await sees(page, 'On call in Platform →');
  await page.getByRole('searchbox').fill('no such name');
  await sees(page, 'No matching');
  await goTo(page, '/policies/main');
  await sees(page, 'Used by Checkout');
  assert.deepEqual(await page.getByLabel('Escalate after: unit').first().locator('option').allInnerTexts(), [
    'seconds',
    'minutes',
    'hours',
    'days',
  ]);
  await assertPlain(page, IDS);
  await look(page, 'policy-steps');
}

async function conflict({ page, call, field, press }) {
  await goTo(page, '/oncall/platform-24-7/edit');
  await field('Shift length').fill('3');
  await press('Add time window');
  const { layers } = (await call('ScheduleService/GetSchedule', { name: 'platform-24-7' })).schedule;
  const theirs = [{ ...layers[0], users: ['blake.t', 'dana.n'], length: 2 }, layers[0]];
  await call('ScheduleService/UpdateSchedule', { schedule: { name: 'platform-24-7', layers: theirs } });
  await press('Save schedule');
  await sees(page, 'Layer 1: People, in rotation order is now Blake Turner, Dana Novak.');
  await sees(page, 'Layer 1: Shift length is now 2.');
  await sees(page, 'Layer 2 was added.');
  await look(page, 'schedule-conflict');
  await press('Cancel');
}

async function unknownTeam({ page, call, field, press }) {
  const users = async () => (await call('UserService/ListUsers')).users.map(({ displayName }) => displayName);
  const before = await users();
  await goTo(page, '/people?invite');
  await field('Email addresses or names').fill('noor.aziz@example.org');
  await field('Team (optional)').fill('Site Reliability');
  await page.keyboard.press('Enter');
  await sees(page, 'There is no team called Site Reliability');
  await press('Create 1 invitation');
  await sees(page, 'Nobody was invited yet');
  assert.deepEqual(await users(), before);
  await look(page, 'invite-unknown-team');
  await press('Create team');
  await page.getByText('There is no team called').waitFor({ state: 'detached' });
  await press('Create 1 invitation');
  await sees(page, '1 invitation created');
  assert.deepEqual((await call('TeamService/GetTeam', { name: 'site-reliability' })).team.members, ['noor.aziz']);
  assert.ok((await users()).includes('Noor Aziz'));
  await press('Close');
}

async function formerUser({ page, call, press }) {
  const colour = () => page.locator('tr', { hasText: 'Dana Novak' }).locator('.avatar').getAttribute('class');
  const before = await colour();
  await call('AccessService/RevokeRole', { name: 'blake.t', successor: 'ricardo' });
  await until('the row to go', async () => !(await page.locator('tr', { hasText: 'Blake' }).count()));
  assert.equal(await colour(), before);
  await page.goto('/people/blake.t');
  await sees(page, 'Blake Turner was removed');

  await goTo(page, '/people/ricardo');
  await press('Change access level');
  await page.getByRole('radio', { name: 'Viewer' }).check();
  await sees(page, 'Watchfire needs at least one admin');
  await press('Cancel');
}

async function auditLog({ page, call }) {
  const at = (hours) => new Date(Date.now() + hours * 3600_000).toISOString();
  await call('ServiceService/CreateRoutingKey', { service: 'checkout-api', name: 'Prometheus' });
  const { override } = await call('ScheduleService/CreateOverride', {
    override: { schedule: 'platform-24-7', user: 'ricardo', startsAt: at(1), endsAt: at(2) },
  });
  await call('ScheduleService/DeleteOverride', { id: override.id });
  await goTo(page, '/settings/audit');
  await sees(page, 'created the integration key Prometheus for Checkout');
  await assertPlain(page, IDS);
  await look(page, 'audit');
}

await withServer(async (server) => {
  await server.addUser('dana.n', 'responder', 'Dana Novak');
  await server.addUser('blake.t', 'responder', 'Blake Turner');
  const layers = [{ users: ['dana.n', 'blake.t'], unit: 'week', first_handover: '2026-01-05T09:00' }];
  const steps = [{ schedules: ['platform-24-7'] }, ...Array(5).fill({ users: ['dana.n', 'ricardo'], wait: '10m' })];
  await server.apply({
    schedules: [{ name: 'platform-24-7', display_name: 'Platform around the clock', time_zone: 'UTC', layers }],
    policies: [{ name: 'main', display_name: 'Main', steps }],
    services: [{ name: 'checkout-api', display_name: 'Checkout', policy: 'main' }],
  });
  const page = await server.login();
  const call = (method, request) => server.call('ricardo', method, request);
  for (const part of [
    theCheckFindsEachKind,
    derivedIds,
    pastedValues,
    liveNames,
    conflict,
    unknownTeam,
    formerUser,
    auditLog,
  ]) {
    step(part.name);
    await part({ page, call, ...formSteps(page) });
  }
});
