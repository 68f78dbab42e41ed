// SPDX-License-Identifier: Apache-2.0
// A merge shows what customers will see, and ends an outage that a server brings back after it was cut off.
import assert from 'node:assert/strict';
import { look, PHONE, sees, step, until, withCluster } from './harness.mjs';

await withCluster(async (cluster) => {
  const [alone, ...others] = cluster.nodes;
  const blake = (...words) => cluster.cli('blake', ...words);
  const entry = async (incidentId) =>
    (await cluster.call('blake', 'IncidentService/GetBrief', { incidentId })).statusEntry;
  await cluster.cli('ricardo', 'site', 'create', 'status', '--url', 'https://status.example', '--group', 'API,Web');
  for (const [number, state, component] of [
    ['1', '--degraded', 'API'],
    ['2', '--major-outage', 'Web'],
  ]) {
    await blake('incident', 'declare', `${component} fails`);
    await blake('status', 'post', number, 'issue', 'Requests are failing.', state, component);
  }

  step('a draft that is open during a merge gets the components of the duplicate');
  const page = await cluster.open('blake', '/i/1', { at: others[0] });
  await sees(page, 'API fails');
  await page.keyboard.press('p');
  await page.getByLabel('What customers read').fill('We are still working on it.');
  await blake('incident', 'merge', '2', '1');
  await until('Web in the draft', () => page.getByRole('checkbox', { name: 'Web' }).isChecked());
  await look(page, 'merged-draft');
  await page.getByRole('button', { name: 'Post to customers' }).click();
  await page.getByLabel('What customers read').waitFor({ state: 'detached' });
  assert.deepEqual((await entry('INC-1')).states, { degraded: ['API'], majorOutage: ['Web'] });
  await page.close();

  step('a server that is cut off declares the same outage, while the others resolve it');
  for (const node of others) await cluster.kill(node);
  const chris = (...words) => cluster.cli('chris', ...words, '--without-quorum');
  const twin = (await until('the declaration', () => chris('incident', 'declare', 'The API is down', '-q'))).trim();
  await chris('status', 'post', twin, 'issue', 'The API is down.', '--major-outage', 'API');
  await cluster.kill(alone);
  await Promise.all(others.map((node) => cluster.start(node)));
  await until('the resolution', () => blake('incident', 'resolve', '1'));
  await blake('status', 'post', '1', 'resolved', 'Everything works again.');
  await cluster.start(alone);

  step('the commander of the resolved incident ends it from a phone');
  await until(
    'the page',
    async () => (await cluster.call('blake', 'IncidentService/GetBrief', { incidentId: 'INC-3' })).possibleDuplicateOf,
  );
  const phone = await cluster.open('blake', '/i/3', { at: others[0], viewport: PHONE });
  await sees(phone, 'The status page shows this outage again');
  await look(phone, 'returned');
  await phone.getByRole('button', { name: 'Merge into INC-1' }).click();
  const dialog = phone.getByRole('dialog');
  await sees(dialog, 'as resolved. That ends: API (Major outage)');
  await dialog.getByRole('textbox').fill('3');
  await look(phone, 'returned-merge');
  await dialog.getByRole('button', { name: 'Merge' }).click();
  await phone.waitForURL('**/i/1');
  assert.equal(await entry('INC-3'), undefined);
});
