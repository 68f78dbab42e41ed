// SPDX-License-Identifier: Apache-2.0
// The sidebar, its tabs and the search: small for a newcomer, and complete for everybody.
import assert from 'node:assert/strict';
import { DESK, goTo, look, navigate, PHONE, receiver, sees, step, until, withServer } from './harness.mjs';
import { populate } from './setups.mjs';

const ENTRIES = [
  'Dashboard',
  'Alerts',
  'Incidents',
  'On-call',
  'Services',
  'Status page',
  'Reports',
  'Settings',
  'Help',
];
const SMALL_LAPTOP = { width: 1280, height: 600 };

// The links and buttons to click from the dashboard, and what the screen then shows.
const TASKS = {
  'respond to an alert': [[/^Alerts/, 'Runtime API does not answer'], 'Notification log'],
  'silence alerts': [[/^Alerts/, 'Silences', 'Create silence'], 'Add condition'],
  'declare an incident': [['Declare incident'], 'Severity'],
  'review action items': [[/^Incidents/, 'Action items'], 'Alert on disk usage'],
  'change a shift': [[/^On-call$/, /^Override$/], 'Instead of'],
  'add time off': [[/^On-call$/, 'Add time off'], 'Cancel'],
  'create a schedule': [[/^On-call$/, /^Schedules$/, 'Create schedule'], 'Handoff time'],
  'invite a colleague': [[/^On-call$/, /^People$/, 'Invite people'], 'Team (optional)'],
  'invite from the settings': [[/^Settings$/, /^Access$/, 'Invite people'], 'Team (optional)'],
  'connect a monitoring tool': [[/^Services$/, 'Integrations', 'Create integration'], /^Monitoring tool$/],
  'monitor a website': [[/^Services$/, 'Monitors', 'Create monitor'], /^Probe$/],
  'schedule maintenance': [[/^Status page$/, /^Maintenance$/, 'Schedule maintenance'], 'Services to silence'],
  'add a contact method': [['Profile', 'Add contact method'], 'Send code'],
};

const main = (page) => page.getByRole('navigation', { name: 'Main' });
const section = (page) => page.getByRole('navigation', { name: 'Section' });
const hasLinks = (within, expected) =>
  until(expected.join(), async () => {
    const texts = await within.locator('a:visible, button:visible').allInnerTexts();
    assert.deepEqual(
      texts.map((text) => text.split('\n')[0].trim()),
      expected,
    );
    return true;
  });

async function search(page, text, path) {
  await page.keyboard.press('Control+k');
  await page.getByRole('combobox', { name: 'Search' }).fill(text);
  await page.getByRole('option', { name: 'Go to' }).first().click();
  assert.equal(new URL(page.url()).pathname, path, text);
}

async function newcomer(page) {
  step('unused features stay under More');
  await hasLinks(main(page), ENTRIES);
  await navigate(page, 'On-call');
  await hasLinks(section(page), ['Timeline', 'Schedules', 'Commanders', 'Escalation policies', 'People', 'More']);
  await navigate(page, 'Services');
  await hasLinks(section(page), ['Services', 'Integrations', 'Monitors', 'More']);
  await navigate(page, 'Settings');
  await hasLinks(section(page), ['Notifications', 'Access', 'Servers', 'Data', 'More']);
  await page.setViewportSize(PHONE);
  await section(page).getByRole('button', { name: 'More' }).click();
  await look(page, 'more-tabs');
  await section(page).getByRole('link', { name: 'Key customers' }).click();
  await sees(page, 'No key customers yet');
  await page.setViewportSize(DESK);

  step('the search finds screens without a tab, also by former names');
  for (const [text, path] of Object.entries({
    hotlines: '/hotlines',
    drills: '/drills',
    'backup pager': '/backup-pager',
    'commander rotation': '/oncall/settings/commanders',
    'lifecycle board': '/services/lifecycle/board',
    nodes: '/cluster',
    'routing key': '/integrations',
    'fixed responders': '/services',
    'board group': '/services/lifecycle/board',
    'propose contact': '/people',
    standby: '/cluster',
    'on-call': '/oncall',
  }))
    await search(page, text, path);

  step('Help leads to the manual');
  await main(page).getByRole('button', { name: 'Help' }).click();
  const manual = await page.getByRole('dialog').getByRole('link', { name: 'Manual' }).getAttribute('href');
  assert.equal((await page.request.get(manual)).status(), 200);
  await look(page, 'help');
  await page.keyboard.press('Escape');
}

async function everyday(page) {
  step('features in use get a tab');
  await navigate(page, 'Services');
  await hasLinks(section(page), ['Services', 'Integrations', 'Monitors', 'Lifecycle', 'More']);
  await navigate(page, 'Settings');
  const tabs = ['Notifications', 'Stakeholders', 'Access', 'Servers', 'Data', 'More'];
  await hasLinks(section(page), [...tabs, 'Providers', 'Outgoing webhooks', 'Issue trackers', 'Backup pager']);

  step('the sidebar fits a small laptop');
  await page.setViewportSize(SMALL_LAPTOP);
  await sees(page, 'You are on call');
  assert.equal(await main(page).evaluate((nav) => nav.scrollHeight - nav.clientHeight), 0);

  for (const [task, [clicks, text]] of Object.entries(TASKS)) {
    step(`at most three clicks: ${task}`);
    assert.ok(clicks.length <= 3);
    await goTo(page, '/');
    for (const name of clicks)
      await page.getByRole('link', { name }).or(page.getByRole('button', { name })).first().click();
    await sees(page, text);
    await page.keyboard.press('Escape');
  }
}

async function roles(server) {
  step('people see what their role can use, and can search for what it may read');
  const page = await server.open('chris', '/');
  await navigate(page, 'Settings');
  await hasLinks(section(page), ['Stakeholders', 'Servers']);
  await server.cli('ricardo', 'user', 'set', 'chris', 'viewer');
  await hasLinks(
    main(page),
    ENTRIES.filter((entry) => entry !== 'Settings'),
  );
  await search(page, 'providers', '/providers');
  await sees(page.getByRole('table'), 'push');
}

await withServer(async (server) => {
  const page = await server.login();
  await newcomer(page);
  await server.addUser('blake', 'commander');
  await server.addUser('chris', 'responder');
  await populate(server, (await receiver()).url);
  await everyday(page);
  await roles(server);
});
