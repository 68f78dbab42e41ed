// SPDX-License-Identifier: Apache-2.0
// An admin sets the two retention periods, which do not affect each other.
import assert from 'node:assert/strict';
import { look, sees, step, withServer } from './harness.mjs';

await withServer(async (server) => {
  const page = await server.login();
  const archiving = page.getByRole('region', { name: 'Archive alert events' });
  const deletion = page.getByRole('region', { name: 'Delete resolved alerts' });
  async function periods() {
    const { archive, days } = await server.call('ricardo', 'ReportService/GetRetention', {});
    return [archive?.days ?? 0, days ?? 0];
  }

  step('turn on archiving');
  await page.goto('/settings/retention');
  await archiving.getByRole('button', { name: 'Turn on' }).click();
  await page.getByLabel('Days after an alert is resolved').fill('30');
  await look(page, 'retention-dialog');
  await page.getByRole('button', { name: 'Save' }).click();
  await sees(archiving, 'After 30 days');
  assert.deepEqual(await periods(), [30, 0]);
  await look(page, 'retention');

  step('turn on deletion, and turn off archiving');
  await deletion.getByRole('button', { name: 'Turn on' }).click();
  await page.getByRole('button', { name: 'Save' }).click();
  await sees(deletion, 'After 365 days');
  assert.deepEqual(await periods(), [30, 365]);
  await archiving.getByRole('button', { name: 'Turn off' }).click();
  await sees(archiving, /^Off$/);
  assert.deepEqual(await periods(), [0, 365]);
});
