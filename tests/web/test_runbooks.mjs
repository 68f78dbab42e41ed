// SPDX-License-Identifier: Apache-2.0
// A runbook is written, edited and restored, and stands with the deploys on the link page, the alert and the incident.
import assert from 'node:assert/strict';
import { PHONE, goTo, look, receiver, sees, step, until, withServer } from './harness.mjs';
import { LINK_PAGE_BYTES, addHook, takeLink, weigh } from './links.mjs';
import { assertPlain } from './plain_text.mjs';

const STEPS = `1. Was there a deploy in the last hour? **Roll it back first.**

   \`\`\`
   kubectl -n shop rollout undo deploy/shop
   \`\`\`
2. Watch the [error rate](https://grafana.example.org/d/5xx). It should fall below 1% within two minutes.
3. Not fixed after **five minutes**? Page an incident commander.`;
const IDS = ['dana', 'ricardo', 'checkout-api', 'pg-main'];

await withServer(async (server) => {
  const call = (method, request) => server.call('ricardo', method, request);
  const ago = (minutes) => new Date(Date.now() - minutes * 60_000).toISOString();
  const hook = await receiver();
  await server.cli('ricardo', 'user', 'set', 'ricardo', 'admin', '--display', 'Ricardo Silva');
  await server.addUser('dana', 'commander', 'Dana Novak');
  await server.apply({
    providers: [{ name: 'hook', channel: 'webhook', url: hook.url }],
    policies: [{ name: 'platform', display_name: 'Platform', steps: [{ users: ['dana'], wait: '30m' }] }],
    services: [
      { name: 'pg-main', display_name: 'Postgres' },
      {
        name: 'checkout-api',
        display_name: 'Checkout',
        policy: 'platform',
        stage: 'development',
        manager: 'dana',
        depends_on: ['pg-main'],
      },
    ],
  });
  await addHook(server, hook, 'dana');
  const page = await server.open('dana', '/services/checkout-api?view=readiness');
  const press = (name) => page.getByRole('button', { name }).click();
  const instructions = page.getByLabel('Instructions');
  async function check(where, name) {
    await assertPlain(where, IDS, name);
    await look(where, name);
  }

  step('the checklist finds that a runbook is missing, and the editor previews it');
  await sees(page, 'It pages through the escalation policy Platform');
  await check(page, 'runbook-checklist');
  await page.getByRole('link', { name: 'Create runbook' }).click();
  await page.getByLabel('Title').fill('Checkout errors');
  await press('Add condition');
  await page.getByLabel('Label 1').fill('alertname');
  await page.getByLabel('Value 1').fill('HighErrors');
  await instructions.fill('x'.repeat(40_000));
  await press('Create runbook');
  await page.locator('[data-error]').getByText('has 40000 bytes, and the limit is 32768').waitFor();
  await instructions.fill(STEPS);
  await page.getByRole('region', { name: 'Preview' }).locator('strong', { hasText: 'Roll it back first.' }).waitFor();
  await look(page, 'runbook-editor');
  await press('Create runbook');

  step('the history shows who changed what, and restores a version');
  await page.getByRole('link', { name: 'Edit runbook' }).waitFor();
  await call('RunbookService/UpdateRunbook', {
    runbook: { name: 'checkout-errors', body: STEPS.replace('five', 'fifty') },
  });
  const history = page.getByRole('region', { name: 'History' });
  await history.getByText('Ricardo Silva').waitFor();
  await page.getByRole('radio', { name: 'Changes' }).check();
  assert.match(await page.locator('ins').innerText(), /fifty minutes/);
  assert.match(await page.locator('del').innerText(), /five minutes/);
  await check(page, 'runbook-history');
  await history.getByText('Dana Novak').click();
  await press('Restore this version');
  await history.getByRole('listitem').nth(2).waitFor();
  assert.equal((await call('RunbookService/GetRunbook', { name: 'checkout-errors' })).runbook.body, STEPS);

  step('after a concurrent edit, the editor shows the changed lines and keeps either version');
  const body = async () => (await call('RunbookService/GetRunbook', { name: 'checkout-errors' })).runbook.body;
  for (const [choice, mine, theirs, kept] of [
    ['Keep theirs', `${STEPS}\nCall Dana.`, `Wake up.\n${STEPS}`, `Wake up.\n${STEPS}`],
    ['Keep mine', STEPS, `Make coffee.\n${STEPS}`, STEPS],
  ]) {
    await page.getByRole('link', { name: 'Edit runbook' }).click();
    await instructions.fill(mine);
    await call('RunbookService/UpdateRunbook', { runbook: { name: 'checkout-errors', body: theirs } });
    await press('Save runbook');
    assert.equal(await page.getByRole('alert').locator('ins').innerText(), `+ ${theirs.split('\n')[0]}`);
    await look(page, 'runbook-conflict');
    await press(choice);
    await until('the focus to stay in the form', () => page.evaluate(() => !!document.activeElement.closest('form')));
    await press('Save runbook');
    await history.waitFor();
    assert.equal((await body()).trim(), kept.trim());
  }

  step('a service lists its deploys');
  await call('ChangeService/ReportChange', {
    service: 'pg-main',
    summary: 'Upgrade to 16.4',
    source: 'Ansible',
    at: ago(300),
  });
  await call('ChangeService/ReportChange', {
    service: 'checkout-api',
    summary: '4790: Cache tax rates',
    author: 'Tomas Berg',
    url: 'https://ci.example.org/4790',
    at: ago(14),
  });
  await goTo(page, '/services/checkout-api?view=runbooks');
  await sees(page, 'alertname="HighErrors"');
  await page.getByRole('link', { name: 'Activity' }).click();
  await sees(page, '4790: Cache tax rates');
  await check(page, 'service-deploys');

  step('the link is still one small request, and acknowledging opens the runbook');
  await call('AlertService/TriggerAlert', {
    service: 'checkout-api',
    signal: {
      summary: 'Checkout 5xx rate above 30%',
      details: '31% of payment requests have failed in Frankfurt for 5 minutes.',
      severity: 'ALERT_SEVERITY_CRITICAL',
      labels: [{ name: 'alertname', value: 'HighErrors' }],
    },
  });
  const phone = await server.stranger({ viewport: PHONE });
  const link = await takeLink(hook, 'dana');
  const isSmall = ({ requests, bytes }) => {
    console.log(`  ${requests} request, ${bytes} bytes`);
    assert.ok(requests === 1 && bytes <= LINK_PAGE_BYTES);
  };
  isSmall(await weigh(phone, link));
  await sees(phone, 'Last deploy');
  await check(phone, 'runbook-link-triggered');
  await phone.getByRole('button', { name: 'Acknowledge' }).click();
  await sees(phone, 'Roll it back first.');
  isSmall(await weigh(phone, link));
  await check(phone, 'runbook-link-acknowledged');
  await phone.goto(`${link}?runbook`);
  await check(phone, 'runbook-link-own-page');
  await phone.getByRole('link', { name: 'Back to ALT-1' }).click();
  await sees(phone, 'You acknowledged');

  step('the alert, the incident, its brief and its post-mortem have the deploys');
  await goTo(page, '/alerts/1');
  await sees(page, '14 min before the alert');
  await page.locator('strong', { hasText: 'Roll it back first.' }).waitFor();
  await check(page, 'runbook-alert');
  await server.call('dana', 'IncidentService/DeclareIncident', { alertId: 'ALT-1' });
  await goTo(page, '/services/checkout-api?view=deploys');
  await press('Report a change');
  await page.getByLabel('What changed').fill('Roll back *4790*');
  await press('Report change');
  await sees(page, 'Roll back *4790*');
  await goTo(page, '/i/1');
  await sees(page, 'deployed Checkout: 4790: Cache tax rates');
  await sees(page, 'Last deploy');
  await check(page, 'deploys-timeline');
  await page.getByRole('link', { name: /^Deploys/ }).click();
  await sees(page, '14 min before the first alert');
  await sees(page, 'Upgrade to 16.4');
  await check(page, 'deploys-incident');
  await goTo(page, '/i/1/brief');
  await page.getByRole('region', { name: 'Recent deploys' }).getByText('Upgrade to 16.4').waitFor();
  await server.cli('dana', 'incident', 'resolve', '1');
  await goTo(page, '/i/1/review');
  await sees(page, 'Deploy of Checkout: Roll back *4790*');
});
