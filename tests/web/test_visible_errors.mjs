// SPDX-License-Identifier: Apache-2.0
// On the smallest phone, a refusal is on the screen and behind nothing, in each kind of dialog and form.
import assert from 'node:assert/strict';
import { goTo, look, sees, step, until, withServer } from './harness.mjs';

const SMALL_PHONE = { width: 320, height: 568 };
const ERRORS = ['Refused by the test', `Refused by the test: ${'this is a long explanation of why, '.repeat(20)}`];

// Runs in the browser. A long text scrolls inside its box, so both ends of the box must be visible.
function isUncovered(element) {
  const { top, bottom, left, width, height } = element.getBoundingClientRect();
  const ends = [top + 4, top + Math.min(height, element.matches('.problem') ? height : 100) - 4];
  return bottom > top && ends.every((y) => element.contains(document.elementFromPoint(left + width / 2, y)));
}

await withServer(async (server) => {
  const call = (method, request) => server.call('ricardo', method, request),
    incidentId = 'INC-1';
  const groups = ['Web', 'API', 'Search', 'Payments', 'Reports', 'Exports'];
  await call('SiteService/CreateSite', { site: { name: 'status', url: 'https://status.example.net', groups } });
  for (const title of ['Logins fail', 'Earlier'])
    await call('IncidentService/DeclareIncident', { title, severity: 2, componentGroups: groups });
  await call('IncidentService/ChangeIncidentState', { incidentId: 'INC-2', to: 'INCIDENT_STATE_RESOLVED' });
  await call('StatusService/PostStatus', { incidentId, kind: 'STATUS_KIND_ISSUE', body: 'Logins fail.' });
  await call('IncidentService/PostSitrep', { incidentId, whatIsBroken: 'a', impact: 'b', beingDone: 'c', who: 'd' });
  const page = await server.login({ viewport: SMALL_PHONE });
  const press = (name) => page.getByRole('button', { name }).filter({ visible: true }).first().click();
  const uncovered = (what, element) => until(`${what} to be visible`, () => element.evaluate(isUncovered));

  const FORMS = [
    ['a dialog of questions', '/i/1', ['More actions', 'Edit incident'], 'Title', 'UpdateIncident'],
    ['a dialog with its own fields', '/i/1?tab=customers', ['Edit post 1'], 'Text', 'EditStatusPost'],
    ['the form of a sitrep', '/i/1', ['More actions', 'Write a sitrep'], 'What is broken', 'PostSitrep'],
    ['the form of a status update', '/i/1', ['More actions', 'Post a status'], 'What customers read', 'PostStatus'],
    ['the editor of a resource', '/services/new', [], 'Name', 'CreateService'],
  ];
  for (const [name, path, buttons, label, method] of FORMS) {
    step(name);
    await page.goto(path);
    for (const button of buttons) await press(button);
    const field = page.getByRole('textbox', { name: label, exact: true }),
      form = page.locator('form').filter({ has: field });
    await field.fill('Changed');
    for (const [i, message] of ERRORS.entries()) {
      await page.route(`**/${method}`, (route) =>
        route.fulfill({ status: 400, json: { code: 'failed_precondition', message } }),
      );
      // From the first field, as with the keyboard, and then from the button at the other end.
      if (i === 0) await field.evaluate((input) => (input.scrollIntoView(), input.form.requestSubmit()));
      else await form.locator('footer .go').click();
      await uncovered(name, form.getByRole('alert').filter({ hasText: message.slice(0, 40) }));
      await page.unroute(`**/${method}`);
    }
    if (process.env.WF_PICTURES) await page.screenshot({ path: `${process.env.WF_PICTURES}/error-${method}.png` });
  }

  step('a conflict in a tall dialog');
  const dialog = page.getByRole('dialog');
  await page.goto('/i/1?tab=customers');
  await press('Edit post 1');
  await dialog.getByLabel('Text').fill('Logins fail for some customers.');
  await call('StatusService/EditStatusPost', { incidentId, number: 1, body: 'Logins fail in Europe. '.repeat(8) });
  await dialog.getByText('Subscribers are not notified').scrollIntoViewIfNeeded();
  await press('Save');
  await uncovered('the conflict', dialog.locator('[data-error]'));
  if (process.env.WF_PICTURES) await page.screenshot({ path: `${process.env.WF_PICTURES}/error-conflict.png` });
  await press('Cancel');

  step('an action with a past date says so');
  await goTo(page, '/i/2/review');
  await press('Add action item');
  await dialog.getByLabel('Title').fill('Add a probe');
  await dialog.getByLabel('Due date').fill('2020-01-01');
  await dialog.getByRole('button', { name: 'Add', exact: true }).click();
  await sees(dialog, 'The due date is in the past');
  assert.ok(await dialog.getByRole('alert').evaluate(isUncovered));
  await look(page, 'past-date');
});
