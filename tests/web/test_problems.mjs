// SPDX-License-Identifier: Apache-2.0
// The dashboard shows a lasting problem's alert, and an operator accepts the problem there.
import assert from 'node:assert/strict';
import { showProblems } from './forms.mjs';
import { freePort, look, sees, step, until, withServer } from './harness.mjs';

await withServer(
  async (cluster) => {
    const call = (method, request) => cluster.call('ricardo', method, request);
    const openAlerts = async () => (await call('AlertService/ListAlerts', { open: true })).alerts ?? [];
    const url = `http://127.0.0.1:${await freePort()}/`;
    await call('ProviderService/CreateProvider', { provider: { name: 'hook', channel: 'CHANNEL_WEBHOOK', url } });
    await call('ServiceService/CreateService', { service: { name: 'shop' } });
    await until('the alert', async () => (await openAlerts()).length);
    const page = await cluster.login();
    const click = (name) => page.getByRole('button', { name, exact: true }).click();

    step('accepting resolves the alert, and keeps the finding');
    await showProblems(page);
    await click('Accept problem');
    await page.getByLabel('Accept for').selectOption('1 week');
    await look(page, 'problem-accept');
    await click('Accept');
    await sees(page, 'Accepted until');
    assert.deepEqual(await openAlerts(), []);
    await look(page, 'problem-accepted');

    step('ending the acceptance opens a new alert, with the next step and the runbook');
    await click('Change');
    await page.getByLabel('Accept for').selectOption('No longer');
    await click('Stop accepting');
    await page.getByRole('region', { name: 'Setup warnings' }).getByRole('link', { name: 'ALT-2' }).click();
    await sees(page, 'Next step: correct what the error names');
    await sees(page, 'Open the runbook');
    await look(page, 'problem-alert');
  },
  ...['--set', 'checks.interval_seconds=2', '--set', 'pager.provider_probe_seconds=1'],
);
