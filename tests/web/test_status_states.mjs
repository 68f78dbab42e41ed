// SPDX-License-Identifier: Apache-2.0
// Customers see the states that the form shows, and a sitrep names no former commander.
import assert from 'node:assert/strict';
import { look, step, until, withServer } from './harness.mjs';

await withServer(async (server) => {
  const cli = (...words) => server.cli('ricardo', ...words);
  const site = server.output.match(/http:\/\/status\.localhost:\d+/)[0];
  const customer = await server.stranger({ baseURL: site }),
    page = await server.login();
  const click = (name) => page.getByRole('button', { name }).first().click();
  const published = (text) =>
    until(text, async () => (await customer.goto('/')) && (await customer.locator('body').innerText()).includes(text));

  async function post(incident, text, proposed, chosen) {
    const menu = page.getByLabel('State of API');
    await page.goto(`/i/${incident}`);
    await click(/^Status update/);
    await until(proposed, async () => (await menu.locator(':checked').innerText()) === proposed);
    if (chosen) await menu.selectOption(chosen);
    await page.getByLabel('What customers read').fill(text);
    if (chosen) await look(page, 'post-states');
    await click('Post to customers');
    await published(text);
    assert.equal(await customer.locator('.component > .state').first().innerText(), chosen ?? proposed);
  }

  async function declare(number, severity) {
    await cli('incident', 'declare', `Problem ${number}`, '--group', 'API', '--severity', severity);
    await cli('incident', 'confirm', number);
  }

  step('a state is proposed from the severity, and then from the last post that has set it');
  await cli('site', 'create', 'status', site, '--group', 'API,Website');
  await declare('1', '2');
  await post(1, 'Requests are slow.', 'Partial outage', 'Degraded performance');
  await cli('status', 'post', '1', 'update', 'We are working on it.');
  await post(1, 'Requests are still slow.', 'Degraded performance');

  step('recovering does not turn it into an outage in the history');
  await cli('status', 'post', '1', 'update', 'Requests are fast again.', '--operational', 'API');
  await cli('incident', 'resolve', '1');
  await cli('status', 'post', '1', 'resolved', 'It is over.');
  await published('Degraded performance for');

  step('a post without a state is continued as customers saw it');
  await declare('2', '1');
  await cli('status', 'post', '2', 'investigating', 'We are looking.');
  await post(2, 'We keep looking.', 'Degraded performance');

  step('after a handoff, a new sitrep does not copy the former commander');
  await server.addUser('dana', 'commander', 'Dana Novak');
  await server.call('ricardo', 'IncidentService/PostSitrep', {
    incidentId: 'INC-2',
    whatIsBroken: 'API',
    impact: 'Slow',
    beingDone: 'Looking',
    who: 'ricardo (Commander)',
  });
  await click('Assign roles');
  await click('Hand off command');
  await page.getByRole('combobox', { name: 'To' }).selectOption('dana');
  await click(/^Offer$/);
  const dana = await server.open('dana', '/i/2');
  await dana
    .getByRole('button', { name: /^Accept/ })
    .first()
    .click();
  await dana
    .getByRole('button', { name: /^Sitrep/ })
    .first()
    .click();
  assert.equal(await dana.getByRole('textbox', { name: /^Who/ }).inputValue(), 'Dana Novak');
});
