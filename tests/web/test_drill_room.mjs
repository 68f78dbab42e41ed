// SPDX-License-Identifier: Apache-2.0
// A drill's screen offers only what a drill can do, and a request or an offer shows no alert number.
import assert from 'node:assert/strict';
import { PHONE, goTo, look, receiver, sees, step, withServer } from './harness.mjs';
import { addWebhookContact } from './people.mjs';

await withServer(async (server) => {
  const call = (method, data) => server.call('ricardo', method, data);
  for (const user of ['dan', 'nora']) await server.addUser(user, 'responder');
  await call('DrillService/StartDrill', {
    scenario: { name: 'fire', title: 'Down', cues: [{ fact: 'Errors rise' }] },
    participants: ['ricardo', 'dan'],
  });
  await call('IncidentService/DeclareIncident', { title: 'Checkout fails', severity: 'SEVERITY_SEV2' });
  const page = await server.open('ricardo', '/i/1');

  step('only participants can be added');
  await page.getByRole('button', { name: 'Add responders' }).first().click();
  await sees(page, 'only the people who take part in it are paged');
  await page.getByLabel('People, teams, schedules or services').click();
  await page.getByRole('option', { name: /^dan/i }).waitFor();
  assert.equal(await page.getByRole('option', { name: /^nora/i }).count(), 0);
  await look(page, 'drill-responders');

  step('nothing is merged into a drill');
  await call('IncidentService/DeclareIncident', { title: 'Search is slow', severity: 'SEVERITY_SEV3' });
  await goTo(page, '/i/2');
  await page.getByRole('button', { name: 'More actions' }).click();
  await page.getByText('Merge', { exact: true }).click();
  const into = page.getByRole('dialog').getByLabel('Into');
  await into.locator('option', { hasText: 'INC-3' }).waitFor({ state: 'attached' });
  assert.doesNotMatch(await into.innerText(), /INC-1/);

  step('a drill that has ended leads to its report');
  await call('DrillService/StopDrill', { incidentId: 'INC-1' });
  await goTo(page, '/i/1');
  await sees(page, '[DRILL] Ricardo is now the incident commander');
  await look(page, 'drill-ended');
  await page.getByRole('button', { name: 'Read the drill report' }).click();
  await page.waitForURL('**/drills/INC-1');

  step('a request has no number on its page');
  const hook = await receiver(),
    phone = await server.open('nora', '/me', { viewport: PHONE });
  await call('ProviderService/CreateProvider', {
    provider: { name: 'hook', channel: 'CHANNEL_WEBHOOK', url: hook.url },
  });
  await goTo(phone, '/me');
  await addWebhookContact(phone, hook, 'nora-pager');
  const { alert } = await call('AlertService/CallPeople', { incidentId: 'INC-2', targets: ['nora'], why: 'Help' });
  await goTo(phone, `/alerts/${alert.id}`);
  await sees(phone, 'Responder request');
  await sees(phone, 'requested responders: Help');
  await look(phone, 'request-without-number');
  assert.doesNotMatch(await phone.locator('main').innerText(), /ALT-/);
  assert.doesNotMatch((await server.cli('nora', 'alert', 'show', alert.id)).split('\n')[0], /ALT-/);
});
