// SPDX-License-Identifier: Apache-2.0
// Reports lead to their alerts; alerts say what they are and what holds them; the sidebar and the search find things.
import assert from 'node:assert/strict';
import { DESK, goTo, look, PHONE, receiver, sees, step, until, withServer } from './harness.mjs';
import { assertPlain } from './plain_text.mjs';
import { DAY, HOUR } from './setups.mjs';

const IDS = ['checkout-api', 'pay-team', 'pay-primary', 'pay-policy', 'db-upgrade', 'dnovak'];
const TITLE = 'Card payments time out at the main gateway';
const date = (days) => new Date(Date.now() + days * DAY).toISOString().slice(0, 10);

async function setUp(server, call) {
  const phone = await receiver();
  await server.addUser('dnovak', 'commander', 'Dana Novak');
  await server.apply({
    providers: [{ name: 'phone', channel: 'webhook', url: phone.url }],
    teams: [{ name: 'pay-team', display_name: 'Payments', members: ['ricardo'] }],
    schedules: [
      {
        name: 'pay-primary',
        display_name: 'Card rota',
        time_zone: 'UTC',
        layers: [{ users: ['ricardo'], unit: 'week', first_handover: '2024-01-01T09:00' }],
      },
    ],
    policies: [
      {
        name: 'pay-policy',
        display_name: 'Card policy',
        steps: [{ schedules: ['pay-primary'], wait: '1h' }, { users: ['dnovak'] }],
      },
    ],
    services: [{ name: 'checkout-api', display_name: 'Checkout', team: 'pay-team', policy: 'pay-policy' }],
  });
  for (const user of ['ricardo', 'dnovak']) {
    const { contact } = await server.call(user, 'ContactService/CreateContact', {
      contact: { channel: 'CHANNEL_WEBHOOK', address: user },
    });
    const code = /\d{6}/.exec((await phone.take('code')).text)[0];
    await server.call(user, 'ContactService/VerifyContact', { contactId: contact.id, code });
  }
  for (const summary of [TITLE, 'Disk 91% full', 'Disk 94% full', 'Queue is stuck'])
    await call('AlertService/TriggerAlert', { service: 'checkout-api', signal: { summary } });
  // A contact method gets one message a minute, so the last three wait.
  await until('four pages', async () => (await call('ReportService/GetPagerReport')).total.pages === 4, 60_000);
}

async function navigation(page) {
  step('the sidebar repeats no entry, and keeps the profile in view');
  const sidebar = page.getByRole('complementary', { name: 'Sidebar' });
  await goTo(page, '/alerts');
  await page.getByRole('navigation', { name: 'Section' }).getByRole('link', { name: 'Silences' }).waitFor();
  assert.equal(await sidebar.getByRole('link', { name: /^Alerts/ }).count(), 1);
  assert.match(await sidebar.innerText(), /On-call\s+Services/);
  await sidebar.getByRole('link', { name: 'Settings' }).click();
  await sees(sidebar, 'You are on call');
  const profile = await sidebar.getByRole('link', { name: 'Profile' }).boundingBox();
  assert.ok(profile.y + profile.height <= DESK.height);
  await look(page, 'sidebar');

  step('the search finds a schedule and a policy by name');
  await page.keyboard.press('Control+k');
  await page.getByRole('combobox', { name: 'Search' }).fill('card');
  await page.getByRole('option', { name: 'Card policy Escalation policy' }).waitFor();
  await page.getByRole('option', { name: 'Card rota Schedule' }).click();
  await page.waitForURL('/oncall/pay-primary');

  step("a phone's paging banner shows the whole title");
  await goTo(page, '/reports');
  await page.setViewportSize(PHONE);
  const title = page.getByRole('complementary', { name: 'Pages' }).getByText(TITLE);
  assert.ok(
    await title.evaluate(
      (text) => text.scrollHeight <= text.clientHeight + 1 && text.getBoundingClientRect().right <= innerWidth,
    ),
  );
  await page.setViewportSize(DESK);
}

async function alerts(page, server, call) {
  step('Escalate names the next person');
  await goTo(page, '/alerts/1');
  await page.getByRole('button', { name: 'Escalate to Dana Novak' }).waitFor();
  await assertPlain(page, IDS);
  await look(page, 'alert-escalate');

  step('an acknowledged alert shows its silence, and promises no page');
  await server.call('dnovak', 'AlertService/AcknowledgeAlert', { alertId: 'ALT-4' });
  await goTo(page, '/alerts/4');
  await sees(page, 'Pages again');
  const endsAt = new Date(Date.now() + 4 * HOUR).toISOString();
  await call('SilenceService/CreateSilence', {
    silence: { name: 'db-upgrade', displayName: 'Database upgrade', matchers: ['summary="Queue is stuck"'], endsAt },
  });
  await sees(page, /Silenced by the silence .Database upgrade. until/);
  assert.equal(await page.getByText('Pages again').count(), 0);
  await call('AlertService/MergeAlert', { alertId: 'ALT-3', into: 'ALT-2' });
  await goTo(page, '/alerts');
  await sees(page, '3 of 3 alerts');
  await sees(page, 'Silenced until');
  await assertPlain(page, IDS);
  await look(page, 'alerts-folded');
  for (const alertId of ['ALT-1', 'ALT-2']) await call('AlertService/ResolveAlert', { alertId });

  step('a handoff looks like a handoff');
  await server.cli('dnovak', 'incident', 'declare', 'Payments are down');
  await server.cli('dnovak', 'ic', 'offer', '1', 'ricardo');
  await goTo(page, '/reports');
  await sees(page, 'Dana Novak offers you command of INC-1');
  assert.equal(await page.getByText('to take command').count(), 0, 'a second banner');
  await goTo(page, '/alerts/5');
  await sees(page, /Dana Novak asks .* to take command of INC-1/);
  assert.equal(await page.getByRole('link', { name: 'Review handoff' }).getAttribute('href'), '/i/1');
  assert.equal(
    await page
      .getByRole('main')
      .getByText(/^(Critical|Resolve|Escalate|Decline)$/)
      .count(),
    0,
  );
  await look(page, 'alert-handoff');
  await page.getByRole('button', { name: 'Stop paging', exact: true }).click();
}

async function reports(page, server) {
  const main = page.getByRole('main');
  step('the period is kept in the URL');
  await goTo(page, '/reports/trends');
  await page.getByLabel('First day').fill(date(-9));
  await page.getByLabel('Last day').fill(date(0));
  await page.reload();
  const chart = page.getByRole('slider', { name: 'Pages by day and team' });
  assert.equal(await chart.getAttribute('aria-valuemax'), '9');
  await assertPlain(page, IDS);
  await look(page, 'reports-range');

  step('a bar, by keyboard or mouse, and a figure lead to their alerts');
  await chart.press('Home');
  await chart.press('Enter');
  await sees(main, 'Nothing in this period');
  await page.goBack();
  const { width } = await chart.boundingBox();
  await chart.click({ position: { x: width - 5, y: 100 } });
  await page.waitForURL(`/reports/alerts?figure=pages&from=${date(0)}&to=${date(0)}`);
  await sees(main, TITLE);
  await assertPlain(page, IDS);
  await look(page, 'report-alerts');
  await page.goBack();
  await main.getByRole('row', { name: 'Disk 94% full' }).getByRole('link', { name: '2', exact: true }).first().click();
  await sees(main, '2 of 2 pages');
  await page.goBack();
  await main.getByRole('link', { name: /^MTTA/ }).click();
  await sees(main, 'Dana Novak');
  await main.getByRole('link', { name: 'Queue is stuck' }).click();
  await page.waitForURL('/alerts/4');
  assert.match(
    await server.cli('ricardo', 'report', 'alerts', '--figure', 'acknowledged'),
    /ALT-4 +checkout-api +dnovak/,
  );
  await server.cli('ricardo', 'report', 'alerts', '--figure', 'sleeping-hours', '--user', 'dnovak', '-n', '1');

  step('a former user keeps their name');
  await server.cli('ricardo', 'ic', 'accept', '1');
  await server.cli('ricardo', 'user', 'remove', 'dnovak', '-y');
  await page.goto('/reports/trends');
  await sees(main.getByRole('region', { name: 'People' }), 'Dana Novak');
}

await withServer(async (server) => {
  const call = (method, request) => server.call('ricardo', method, request);
  await setUp(server, call);
  const page = await server.login();
  await navigation(page);
  await alerts(page, server, call);
  await reports(page, server);
});
