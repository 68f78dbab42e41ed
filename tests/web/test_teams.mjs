// SPDX-License-Identifier: Apache-2.0
// A team sets up its service without an admin, an outsider is refused, and "My teams" filters the console.
import assert from 'node:assert/strict';
import { add, formSteps } from './forms.mjs';
import { goTo, look, navigate, receiver, sees, step, until, withServer } from './harness.mjs';
import { addWebhookContact, button, submit as confirm } from './people.mjs';

const link = (page, name) => page.getByRole('main').getByRole('link', { name, exact: true }).first();
const region = (page, name) => page.getByRole('region', { name, exact: true });
const myTeams = (page) => page.getByRole('switch', { name: 'My teams' });
const gone = (page, text) => page.getByRole('main').getByText(text).first().waitFor({ state: 'detached' });

async function memberSetsUpService({ dana: page, call, phones }) {
  const { field, pick, press, submit } = formSteps(page);
  await addWebhookContact(page, phones, 'dana');
  await goTo(page, '/schedules');
  await link(page, 'Create schedule').click();
  await field('Name').fill('Primary');
  await submit('Create schedule', '/oncall/primary');
  await sees(page, 'Owner: Team Payments');

  await navigate(page, 'On-call', 'Escalation policies');
  await link(page, 'Create escalation policy').click();
  await field('Name').fill('Payments policy');
  await pick('Who to page', 'Primary');
  await submit('Create escalation policy', '/policies');

  await page.getByRole('link', { name: 'Services', exact: true }).click();
  await link(page, 'Create service').click();
  await field('Name').fill('Checkout');
  await pick('Escalation policy', 'Payments policy');
  await sees(page, 'Team Payments');
  await look(page, 'team-service-form');
  await submit('Create service', '/services/checkout');
  for (const [kind, name] of [
    ['Schedule', 'primary'],
    ['Policy', 'payments-policy'],
    ['Service', 'checkout'],
  ]) {
    const { manager, ownerTeam } = (await call(`${kind}Service/Get${kind}`, { name }))[kind.toLowerCase()];
    assert.deepEqual([manager, ownerTeam], [undefined, 'payments'], kind);
  }

  await add(page, 'integration', 'Monitoring tool');
  await field('Monitoring tool').selectOption('json');
  await press('Create integration');
  const url = await page
    .locator('code', { hasText: /^http\S+$/ })
    .first()
    .innerText();
  const response = await fetch(url, { method: 'POST', body: JSON.stringify({ summary: 'Cards are declined' }) });
  assert.ok(response.ok, await response.text());
  await phones.take((message) => message.user === 'dana' && JSON.stringify(message).includes('Cards are declined'));
}

async function secondMemberChangesIt({ eli: page, call }) {
  const { field, pick, press, submit } = formSteps(page);
  const schedule = async () => (await call('ScheduleService/GetSchedule', { name: 'primary' })).schedule;
  await call('ScheduleService/UpdateSchedule', { schedule: { name: 'primary', manager: 'dana' } });
  await goTo(page, '/oncall/primary');
  await link(page, 'Edit schedule').click();
  await field('Name').fill('Payments primary');
  await submit('Save schedule', '/oncall/primary');
  await sees(page, 'Owner: Team Payments and Dana Novak');

  await link(page, 'Edit schedule').click();
  await page.getByText('Owner and chat').click();
  await pick('Owner', 'Eli Stone');
  await gone(page, 'Team Payments');
  await pick('Owner', 'Payments');
  await submit('Save schedule', '/oncall/primary');
  const { displayName, manager, ownerTeam } = await schedule();
  assert.deepEqual([displayName, manager, ownerTeam], ['Payments primary', undefined, 'payments']);

  await goTo(page, '/services/checkout');
  await press('Schedule maintenance');
  await confirm(page, 'Schedule maintenance');
  await press('End now');
  await confirm(page, 'End now');
  await gone(page, 'In maintenance');

  await goTo(page, '/heartbeats/new');
  await sees(page, 'Team Billing');
  await pick('Service', 'Checkout');
  await sees(page, 'Team Payments');
  await field('Name').fill('Settlement');
  await submit('Create heartbeat', '/heartbeats/settlement');
}

async function outsiderIsRefused({ dana, omar: page, call }) {
  await goTo(dana, '/teams/payments');
  await link(dana, 'Edit team').click();
  await dana.getByLabel('Restrict resolving and silencing').check();
  await look(dana, 'team-form');
  await formSteps(dana).submit('Save team', '/teams/payments');

  const { field, press, submit } = formSteps(page);
  await goTo(page, '/oncall/primary/edit');
  await sees(page, 'You do not have permission to edit this schedule');
  await goTo(page, '/alerts/1');
  await sees(page, /Only members of\s+Payments/);
  assert.equal(await button(page, 'Resolve').count(), 0);
  await look(page, 'alert-restricted');

  await call('AlertService/TriggerAlert', { service: 'wiki', signal: { summary: 'Wiki is slow' } });
  await goTo(page, '/alerts');
  await sees(page, 'Wiki is slow');
  assert.equal(await page.getByRole('option', { name: 'My teams' }).count(), 0);
  await page.getByRole('checkbox', { name: 'Select all' }).click();
  await press('Resolve', page.getByRole('toolbar'));
  await press('Resolve 2 alerts');
  await sees(page, '1 alert was not changed');
  await sees(page.getByRole('dialog'), /ALT-1:.*payments/is);
  await press('Close');

  await goTo(page, '/silences/new?matchers=summary%3D~%22Cards.*%22');
  await sees(page, 'Skips 1 restricted service: Checkout');
  await field('Name').fill('Everything');
  await look(page, 'silence-skips');
  await submit('Create silence', '/silences');
  await sees(page, 'Skips 1 restricted service: Checkout');
  assert.equal((await call('AlertService/GetAlert', { alertId: 'ALT-1' })).alert.state, 'ALERT_STATE_TRIGGERED');
}

async function myTeamsFilters({ dana: page, call }) {
  await call('AlertService/TriggerAlert', { service: 'wiki', signal: { summary: 'Wiki is down' } });
  await call('AlertService/TriggerAlert', { service: 'vpn', signal: { summary: 'VPN is down' } });
  await goTo(page, '/');
  await sees(page, 'Wiki is down');
  await myTeams(page).click();
  await gone(page, 'Wiki is down');
  await page.reload();
  await page.getByRole('switch', { name: 'My teams', checked: true }).waitFor();
  await sees(region(page, 'On call now'), 'Payments primary');
  await gone(page, 'Helpdesk');
  await sees(page, 'VPN is down');
  await look(page, 'my-teams-dashboard');

  await goTo(page, '/alerts');
  await sees(page, '1 of 1 alert');
  await sees(region(page, 'Paging you from other teams'), 'VPN is down');
  await look(page, 'my-teams-alerts');
  for (const [path, own, other] of [
    ['/schedules', 'Payments primary', 'Helpdesk'],
    ['/services', 'Checkout', 'wiki'],
    ['/reports/trends', 'Cards are declined', 'Wiki is'],
  ]) {
    await goTo(page, path);
    await sees(page.getByRole('main'), own);
    assert.equal(await page.getByRole('main').getByText(other).count(), 0, path);
    await sees(page, 'and 1 more are paging you');
    await look(page, `my-teams-${path.split('/')[1]}`);
    const choose = (label) =>
      path.startsWith('/reports')
        ? page.getByRole('combobox', { name: 'Team' }).selectOption(label)
        : myTeams(page).click();
    await choose('All teams');
    await sees(page.getByRole('main'), other);
    await choose('My teams');
  }
}

async function teamPage({ eli: page, call }) {
  await goTo(page, '/teams');
  await link(page, 'Payments').click();
  await sees(region(page, 'On call now'), /Dana Novak\s*Payments primary/);
  await sees(region(page, 'Open alerts'), 'Cards are declined');
  await sees(region(page, 'Members'), 'Eli Stone');
  await sees(region(page, 'Resources'), 'Settlement');
  assert.deepEqual(await region(page, 'Resources').getByRole('link').allInnerTexts(), [
    'Checkout',
    'Payments primary',
    'Payments policy',
    'Settlement',
  ]);
  assert.doesNotMatch(await region(page, 'Resources').innerText(), /owned by/);
  await look(page, 'team');

  step('what its services only use is shown with its owner');
  await call('PolicyService/CreatePolicy', { policy: { name: 'shared', steps: [{ users: ['ricardo'] }] } });
  await call('ServiceService/CreateService', { service: { name: 'refunds', policy: 'shared', ownerTeam: 'payments' } });
  await sees(region(page, 'Resources'), /shared\s+· owned by ricardo/i);
  await look(page, 'team-foreign');
  await call('ServiceService/DeleteService', { name: 'refunds' });
  await call('PolicyService/DeletePolicy', { name: 'shared' });

  await call('TeamService/UpdateTeam', { team: { name: 'payments', members: ['dana'] } });
  await goTo(page, '/services');
  await myTeams(page).click();
  await sees(page, 'No services in your teams');
  await button(page, 'Show all teams').click();
  await link(page, 'Checkout').click();
  await sees(page, 'Owner: Team Payments');
  assert.equal(await button(page, 'Schedule maintenance').count(), 0);
}

async function groupsMapToTeams({ server, call }) {
  const page = await server.open('ricardo', '/settings/sso');
  const { field, pick, press } = formSteps(page);
  await field('Issuer URL').fill('https://127.0.0.1:1');
  await field('Client ID').fill('watchfire');
  await field('Email domain').fill('@example.com');
  await press('Add team mapping');
  await field('Group').fill('eng-payments');
  await pick('Team', 'Payments');
  await look(page, 'sso-teams');
  await press('Save single sign-on');
  const oidc = await until('the settings', async () => (await call('SessionService/GetOidc')).oidc);
  assert.deepEqual(oidc.groupTeams, [{ group: 'eng-payments', team: 'payments' }]);
}

await withServer(async (server) => {
  const call = (method, request) => server.call('ricardo', method, request);
  const phones = await receiver();
  const people = { dana: 'Dana Novak', eli: 'Eli Stone', omar: 'Omar Haddad' };
  for (const [user, name] of Object.entries(people)) await server.addUser(user, 'responder', name);
  await server.apply({
    providers: [{ name: 'phones', channel: 'webhook', url: phones.url }],
    teams: [
      { name: 'payments', display_name: 'Payments', manager: 'dana', members: ['dana', 'eli'] },
      { name: 'billing', display_name: 'Billing', members: ['eli'] },
    ],
    schedules: [
      {
        name: 'helpdesk',
        display_name: 'Helpdesk',
        time_zone: 'UTC',
        layers: [{ users: ['omar'], unit: 'week', first_handover: '2024-01-01T09:00' }],
      },
    ],
    policies: [
      { name: 'wiki', steps: [{ schedules: ['helpdesk'] }] },
      { name: 'vpn', steps: [{ users: ['dana'] }] },
    ],
    services: [
      { name: 'wiki', policy: 'wiki' },
      { name: 'vpn', policy: 'vpn' },
    ],
  });
  const pages = {};
  for (const user of Object.keys(people)) pages[user] = await server.open(user, '/me');
  for (const part of [
    memberSetsUpService,
    secondMemberChangesIt,
    outsiderIsRefused,
    myTeamsFilters,
    teamPage,
    groupsMapToTeams,
  ]) {
    step(part.name);
    await part({ server, call, phones, ...pages }).catch(async (error) => {
      for (const page of Object.values(pages))
        console.error(page.url(), (await page.locator('main').innerText()).replaceAll('\n', ' '));
      throw error;
    });
  }
});
