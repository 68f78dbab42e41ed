// SPDX-License-Identifier: Apache-2.0
// What the console shows when a read is slow, cut or refused. web.everywhere tries each read of each screen.
import assert from 'node:assert/strict';
import { goTo, look, PHONE, sees, step, visitor, withServer } from './harness.mjs';

await withServer(async (server) => {
  const page = await server.login({ viewport: PHONE });
  const visit = visitor(page);
  const notice = page.getByRole('alert').filter({ hasText: 'Some data' });
  const cut = (method) => page.route(`**/${method}`, (route) => route.abort());
  const createTeam = (name) => server.call('ricardo', 'TeamService/CreateTeam', { team: { name, displayName: name } });

  step('a slow read shows a progress line, and no empty list');
  await visit('/alerts');
  const answer = Promise.withResolvers();
  await page.route('**/ListSilences', (route) => answer.promise.then(() => route.continue()).catch(() => {}));
  await goTo(page, '/silences');
  await page.getByRole('heading', { name: 'Silences', exact: true }).waitFor();
  await page.locator('[data-loading]').waitFor();
  assert.equal(await page.getByText('No silences').count(), 0);
  answer.resolve();
  await sees(page, 'No silences yet');
  await page.locator('[data-loading]').waitFor({ state: 'detached' });

  step('several cut reads have one notice, which goes when the connection returns');
  await cut('GetOnCall');
  await cut('ListCoverRequests');
  await goTo(page, '/');
  await sees(notice, 'Some data could not be loaded. The cluster cannot be reached.');
  await sees(page, 'This could not be loaded.');
  assert.equal(await notice.count(), 1);
  await look(page, 'failed-reads');
  await page.unrouteAll();
  await notice.waitFor({ state: 'detached' });
  await sees(page, 'No schedules yet');

  step('the notice leaves with its screen');
  await cut('ListRoutes');
  await goTo(page, '/routes');
  await notice.waitFor();
  await goTo(page, '/silences');
  await notice.waitFor({ state: 'detached' });

  step('a list that cannot be refreshed stays, and is marked as old');
  await createTeam('payments');
  await visit('/teams');
  await sees(page.locator('main'), 'payments');
  await cut('ListTeams');
  await createTeam('search');
  await sees(notice, 'Some data may be out of date.');
  await sees(page.locator('main'), 'payments');
  await look(page, 'outdated-read');
  await page.unrouteAll();
  await sees(page.locator('main td'), 'search');
  await notice.waitFor({ state: 'detached' });

  step('a refusal is an answer: the screen shows it, and offers no Retry');
  await visit('/services/unknown');
  await page.locator('.problem').first().waitFor();
  assert.equal(await notice.count(), 0);

  step('a search that has failed does not say "No results"');
  await cut('ListServices');
  await page.keyboard.press('Control+k');
  await page.getByRole('combobox', { name: 'Search' }).fill('zebra');
  await sees(page, 'Some results could not be loaded');
  assert.equal(await page.getByText('No results').count(), 0);
  await look(page, 'failed-search');
  await page.unrouteAll();
  await page.getByRole('combobox', { name: 'Search' }).fill('zebras');
  await sees(page, 'No results.');
});
