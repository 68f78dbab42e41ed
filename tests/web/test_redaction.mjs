// SPDX-License-Identifier: Apache-2.0
// An admin redacts a note and an alert and erases a user. Another open tab drops the text without a reload.
import assert from 'node:assert/strict';
import { DESK, goTo, look, sees, step, until, withServer } from './harness.mjs';

const SECRET = 'hunter2secret';

await withServer(async (server) => {
  const call = (method, request) => server.call('ricardo', method, request);
  const page = await server.login({ viewport: DESK });
  const button = (name) => page.getByRole('button', { name, exact: true }).first();
  const drops = (tab, text) => until(`${text} to disappear`, async () => !(await tab.content()).includes(text));
  async function confirm() {
    await button('Preview').click();
    await button('Redact permanently').click();
    await sees(page, 'Redaction finished');
    await page.getByRole('dialog').getByRole('button', { name: 'Close' }).click();
  }

  await call('IncidentService/DeclareIncident', { title: `Leak of ${SECRET}`, severity: 'SEVERITY_SEV2' });
  for (const text of ['Blake Miller is away', `Zürich \u001b[1m uses ${SECRET} today`, 'Still looking'])
    await call('IncidentService/AddNote', { incidentId: 'INC-1', text });
  await call('TeamService/CreateTeam', { team: { name: 'ops', chatChannel: `#${SECRET}` } });
  const { seq } = (await call('LogService/ListEvents', { incidentId: 'INC-1' })).events.find(({ note }) =>
    note?.text.includes(SECRET),
  );

  step('a part of a note leaves the timeline and the title in both tabs');
  await goTo(page, '/i/1');
  const other = await page.context().newPage();
  await other.goto(page.url());
  await sees(other, `uses ${SECRET}`);
  await page.bringToFront();
  await button('Redact text').click();
  await look(page, 'redact-choose');
  await button(`Redact event ${seq}`).click();
  await page.getByRole('dialog').getByText('Zürich').waitFor();
  await page.getByLabel('Text to remove').fill('misspelt');
  await button('Preview').click();
  await sees(page, 'does not occur here');
  await page.getByLabel('Text to remove').fill(SECRET);
  await look(page, 'redact-dialog');
  await button('Preview').click();
  await button('Redact permanently').waitFor();
  const matches = page.getByRole('list', { name: 'Matches' });
  await matches.getByText('Leak of [redacted]').first().waitFor();
  await matches.getByText('stays, still in use').waitFor();
  await look(page, 'redact-preview');
  await button('Cancel').click();
  assert.equal(await page.getByLabel('Text to remove').inputValue(), SECRET);
  const sent = page.waitForRequest(/RedactText/);
  await confirm();
  assert.ok(!(await sent).postDataBuffer().includes(SECRET));
  for (const tab of [page, other]) await drops(tab, SECRET);
  await sees(other, 'uses [redacted] today');

  step('all text of an alert');
  await call('PolicyService/CreatePolicy', { policy: { name: 'p', steps: [{ users: ['ricardo'] }] } });
  await call('ServiceService/CreateService', { service: { name: 'shop', policy: 'p', shadow: true } });
  const { alert } = await call('AlertService/TriggerAlert', {
    service: 'shop',
    signal: { summary: 'Order of Jo Doe failed', labels: [{ name: 'customer', value: 'Jo Doe' }] },
  });
  await call('AlertService/AddAlertNote', { alertId: alert.id, text: 'Refunded by voucher' });
  await goTo(page, `/alerts/${alert.id.slice(4)}`);
  await button('More actions').click();
  await button('Redact').click();
  await page.getByLabel('All of this text').check();
  await confirm();
  await drops(page, 'Jo Doe');
  await look(page, 'redact-alert');

  step('erasure, and redacting a search result');
  await call('AccessService/GrantRole', { name: 'blake', role: 'ROLE_RESPONDER', displayName: 'Blake Miller' });
  await call('AccessService/RevokeRole', { name: 'blake' });
  await goTo(page, '/settings/redactions');
  await button('Erase a former user').click();
  await page.getByLabel('Former user', { exact: true }).fill('Blake M');
  await page.getByRole('option', { name: 'Blake Miller' }).click();
  await look(page, 'redact-erase');
  await button('Preview').click();
  await matches.getByText('[redacted] is away').first().waitFor();
  await look(page, 'redact-erase-preview');
  await button('Erase permanently').click();
  await sees(page, 'user blake');
  await drops(other, 'Blake Miller');
  await until('the search index', async () => (await call('LogService/SearchEvents', { query: 'looking' })).hits);
  await page.getByLabel('Find text to redact').fill('looking');
  await button('Find events').click();
  await page.getByRole('button', { name: /Redact event/ }).waitFor();
  await look(page, 'redact-list');
  await page.getByRole('button', { name: /Redact event/ }).click();
  await page.getByLabel('All of this text').check();
  await confirm();
  await drops(other, 'Still looking');
});
