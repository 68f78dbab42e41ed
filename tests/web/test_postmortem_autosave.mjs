// SPDX-License-Identifier: Apache-2.0
// Post-mortem text is saved while it is typed. Closing a tab, or having two open, loses nothing.
import assert from 'node:assert/strict';
import { look, step, until, withServer } from './harness.mjs';

const UPDATE = '**/watchfire.v1.PostmortemService/UpdatePostmortem';

await withServer(async (server) => {
  await server.addUser('cora', 'commander', 'Cora Commander');
  await server.cli('cora', 'incident', 'declare', 'The database is gone');
  await server.cli('cora', 'incident', 'resolve', '1');
  await server.cli('cora', 'postmortem', 'happened', '1', 'Impact.\n\nCause.');

  const read = async () =>
    (await server.call('cora', 'PostmortemService/GetPostmortem', { incidentId: 'INC-1' })).postmortem;
  const stored = (part, text) => until(`"${text}" to be saved`, async () => (await read())[part] === text);
  const happened = (page) => page.getByRole('textbox', { name: 'What happened' });
  const remedy = (page) => page.getByRole('textbox', { name: 'What we are changing' });
  const drafts = (page) => page.evaluate(() => Object.keys(localStorage).filter((key) => key.includes(' review ')));
  const first = await server.open('cora', '/i/1/review');
  const context = first.context();
  async function openTab() {
    const page = await context.newPage();
    await page.goto('/i/1/review');
    const edit = page.getByRole('button', { name: 'Edit', exact: true });
    await edit.or(happened(page)).first().waitFor();
    if (await edit.isVisible()) await edit.click();
    return page;
  }
  const refuseSaves = (page) => page.route(UPDATE, (route) => route.abort());

  step('a pause saves the text, and the cursor stays in its field');
  await remedy(first).pressSequentially('Watch the ');
  await stored('remedy', 'Watch the ');
  await first.keyboard.type('disk.');
  await stored('remedy', 'Watch the disk.');
  assert.equal(await remedy(first).inputValue(), 'Watch the disk.');
  await look(first, 'postmortem-autosave');

  step('the timeline and the brief have one line for both saves');
  const { timeline } = await server.call('cora', 'IncidentService/GetBrief', { incidentId: 'INC-1' });
  assert.equal(timeline.filter(({ text }) => text.includes('remedy')).length, 1);
  const room = await context.newPage();
  await room.goto('/i/1');
  const edits = room.locator('#timeline li', { hasText: 'post-mortem' });
  await edits.first().waitFor();
  assert.equal(await edits.count(), 2); // with the CLI's change of the other part
  await room.close();

  step('an open tab saves what a closed tab has left, although it has saved its own text meanwhile');
  let second = await openTab();
  await refuseSaves(second);
  await remedy(second).fill('Watch the WAL.');
  await happened(first).fill('Impact: 40 minutes.\n\nCause.');
  await stored('whatHappened', 'Impact: 40 minutes.\n\nCause.');
  assert.equal((await read()).remedy, 'Watch the disk.');
  await second.close();
  await stored('remedy', 'Watch the WAL.');

  step('two tabs with unsaved text in one part are closed, and the next tab saves both');
  second = await openTab();
  await refuseSaves(first);
  await refuseSaves(second);
  await happened(first).fill('Impact: 48 minutes.\n\nCause.');
  await happened(second).fill('Impact: 40 minutes.\n\nCause: a full disk.');
  await until('both drafts', async () => (await drafts(first)).length === 2);

  const asked = second.waitForEvent('dialog');
  await second.close({ runBeforeUnload: true });
  const warning = await asked;
  assert.equal(warning.type(), 'beforeunload');
  await warning.accept();
  await first.close();
  const third = await openTab();
  await stored('whatHappened', 'Impact: 48 minutes.\n\nCause: a full disk.');
  await until('the drafts to be gone', async () => (await drafts(third)).length === 0);

  step("going to another screen saves at once, and the browser's draft from 0.8.0 is saved too");
  await remedy(third).fill('Test restores.');
  await third.evaluate(() => {
    const over = 'Impact: 48 minutes.\n\nCause: a full disk.';
    localStorage.setItem('draft cora review INC-1', JSON.stringify({ whatHappened: { text: 'Old draft.', over } }));
    document.querySelector('a[href="/alerts"]').click();
  });
  await stored('remedy', 'Test restores.');
  await third.goBack();
  await stored('whatHappened', 'Old draft.');
});
