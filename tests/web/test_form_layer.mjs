// SPDX-License-Identifier: Apache-2.0
// What all forms share, against a real server: double clicks, lost answers, corrected errors, drafts in two tabs, and
// the worst consequence. test_everywhere.mjs tries the first three on every form, but saves nothing.
import assert from 'node:assert/strict';
import { formSteps } from './forms.mjs';
import { goTo, look, PHONE, sees, step, until, withServer } from './harness.mjs';
import { manage } from './people.mjs';

const centreOf = async (locator) => {
  await locator.scrollIntoViewIfNeeded();
  const { x, y, width, height } = await locator.boundingBox();
  return [x + width / 2, y + height / 2];
};

async function clickAt(page, place, clickCount) {
  await page.mouse.move(...place);
  await page.mouse.down({ clickCount });
  await page.mouse.up({ clickCount });
}

await withServer(async (server) => {
  const call = (method, request) => server.call('ricardo', method, request);
  await server.addUser('blake', 'responder', 'Blake');
  await server.apply({
    schedules: [
      {
        name: 'ops',
        time_zone: 'UTC',
        layers: [{ users: ['blake'], first_handover: '2026-01-05T09:00', unit: 'week' }],
      },
    ],
    policies: [{ name: 'ops', steps: [{ schedules: ['ops'] }] }],
    services: [{ name: 'shop', display_name: 'Shop', policy: 'ops' }],
    teams: [{ name: 'spare' }],
  });
  await call('IncidentService/DeclareIncident', { title: 'Logins fail', severity: 2 });
  const page = await server.login({ hasTouch: true }),
    { field, press, pick } = formSteps(page),
    dialog = page.getByRole('dialog'),
    main = dialog.locator('footer .go');

  step('an error goes when the other end of the period is corrected');
  const inHours = (hours) => new Date(Date.now() + hours * 3600_000).toISOString().slice(0, 16);
  await goTo(page, '/maintenance/new');
  await pick('Services to silence', 'Shop');
  await dialog.getByLabel('Announce on the status page').uncheck();
  await field('Starts').fill(inHours(5));
  await field('Ends').fill(inHours(4));
  await main.click();
  await dialog.locator('[data-error]').waitFor();
  await field('Starts').fill(inHours(3));
  await dialog.locator('[data-error]').waitFor({ state: 'detached' });

  step('a double click schedules one maintenance, although the answer is slow and then lost');
  const answer = Promise.withResolvers(),
    saved = Promise.withResolvers();
  const maintenances = async () => (await call('MaintenanceService/ListMaintenances')).maintenances ?? [];
  await page.route('**/CreateMaintenance', async (route) => {
    const before = (await maintenances()).length,
      response = await route.fetch();
    if ((await maintenances()).length === before) return route.fulfill({ response });
    saved.resolve();
    await answer.promise;
    await route.abort();
  });
  const place = await centreOf(main);
  await clickAt(page, place, 1);
  await saved.promise;
  await clickAt(page, place, 2);
  assert.equal(await main.innerText(), 'Sending');
  answer.resolve();
  await dialog.waitFor({ state: 'detached' });
  assert.equal((await maintenances()).length, 1);
  await page.unrouteAll({ behavior: 'ignoreErrors' });

  step('a second click does not answer the confirmation that the first has opened');
  const removals = [];
  page.on('request', (request) => request.url().endsWith('/DeleteTeam') && removals.push(request));
  await goTo(page, '/teams/spare/edit');
  await press('Delete');
  await clickAt(page, await centreOf(main), 2);
  await main.focus();
  await page.evaluate(() => addEventListener('keydown', (key) => (window.held = key.repeat)));
  await page.keyboard.press('Shift+Tab');
  await page.keyboard.down('Enter'); // Cancel, after which Delete has the focus
  await dialog.waitFor({ state: 'detached' });
  await page.keyboard.down('Enter');
  await page.keyboard.up('Enter');
  assert.equal(await page.evaluate(() => window.held), false);
  assert.deepEqual(removals, []);

  step('nor does a second tap reach what lay behind a dialog');
  await press('Delete');
  await dialog.waitFor();
  const reached = await page.evaluate(() => {
    const clicks = [],
      [cancel, behind] = ['dialog footer button', 'main button'].map((selector) => document.querySelector(selector));
    behind.addEventListener('click', () => clicks.push('behind'));
    // Two real taps cannot be timed on a busy machine. Safari counts each as a first click.
    for (const target of [cancel, behind]) {
      for (const begun = performance.now(); performance.now() - begun < 1;);
      target.dispatchEvent(new PointerEvent('pointerdown', { pointerType: 'touch', bubbles: true }));
      target.dispatchEvent(new MouseEvent('click', { detail: 1, bubbles: true, cancelable: true }));
    }
    return clicks;
  });
  assert.deepEqual(reached, []);
  await dialog.waitFor({ state: 'detached' });

  step('quick clicks on a control that sends nothing all count');
  await goTo(page, '/policies/new');
  const add = page.getByRole('button', { name: 'Add step' }),
    steps = page.getByRole('button', { name: /^Remove step \d/i });
  await clickAt(page, await centreOf(add), 1);
  const count = await steps.count();
  await clickAt(page, await centreOf(add), 2);
  assert.equal(await steps.count(), count + 1);
  await press('Cancel');

  step('the worst consequence is beside the button, also on a small screen');
  await page.setViewportSize(PHONE);
  await goTo(page, '/people');
  await manage(page, 'Blake', 'Offboard…');
  await dialog.locator('footer').getByRole('status').first().waitFor();
  await look(page, 'worst-consequence');
  await page.keyboard.press('Escape');

  const other = await page.context().newPage();
  const FORMS = [
    ['an editor', '/services/shop/edit', (tab) => tab.getByLabel('Name', { exact: true }), 'Save service'],
    ['a note', '/i/1', (tab) => tab.locator('main form textarea').first()],
  ];
  for (const [name, path, inputOf, verb] of FORMS) {
    step(`the draft of ${name} survives a second tab`);
    const shows = (tab, text) => until(`"${text}"`, async () => (await inputOf(tab).inputValue()) === text);
    await page.goto(path);
    await inputOf(page).fill('First');
    await other.goto(path);
    await shows(other, 'First');
    await inputOf(page).fill('First tab');
    await inputOf(other).fill('Second tab');
    await page.reload();
    await shows(page, 'First tab');
    if (verb) await formSteps(other).press('Cancel');
    else await inputOf(other).fill('');
    const third = await page.context().newPage();
    await third.goto(path);
    await shows(third, 'First tab');
    await third.close();
    if (!verb) continue;
    await other.goto(path);
    await shows(other, 'First tab');
    await inputOf(page).fill('Final');
    await press(verb);
    await page.waitForURL('/services/shop');
    await sees(page, 'Final');
    assert.deepEqual(
      await page.evaluate(() => Object.keys(localStorage).filter((key) => key.includes('/services'))),
      [],
    );
  }
});
