// SPDX-License-Identifier: Apache-2.0
// Two people write one post-mortem at once, also across a lost connection. Both changes survive, or both are shown.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { goTo, look, sees, step, until, withServer } from './harness.mjs';

const UPDATE = '**/watchfire.v1.PostmortemService/UpdatePostmortem';

await withServer(async (server) => {
  const cli = (...words) => server.cli('ricardo', ...words);
  await server.addUser('carl', 'commander', 'Carl Commander');
  await server.addUser('cora', 'responder', 'Cora Responder');
  await server.cli('carl', 'incident', 'declare', 'The database is gone');
  await server.cli('carl', 'incident', 'update', '1', '--severity', 'SEV1');
  await server.cli('carl', ...'sitrep post 1 --broken Database --impact All --doing Failover --who Carl'.split(' '));
  await server.cli('carl', 'incident', 'resolve', '1');
  await cli('postmortem', 'happened', '1', 'Impact.\n\nCause.\n\nRecovery.');

  const carl = await server.open('carl', '/i/1/review'),
    cora = await server.open('cora', '/i/1/review');
  const read = async () =>
    (await server.call('ricardo', 'PostmortemService/GetPostmortem', { incidentId: 'INC-1' })).postmortem;
  const click = (page, name) => page.getByRole('button', { name }).first().click();
  const field = (page) => page.getByRole('textbox', { name: 'What happened' });
  const type = async (page, from, to) => field(page).fill((await field(page).inputValue()).replace(from, to));
  async function write(page, from, to) {
    await type(page, from, to);
    await field(page).blur();
  }
  const stored = (words) => until(`"${words}" to be saved`, async () => (await read()).whatHappened.includes(words));
  const allHave = (...paragraphs) =>
    until(`everybody to have ${paragraphs}`, async () => {
      const texts = [(await read()).whatHappened, await field(carl).inputValue(), await field(cora).inputValue()];
      assert.deepEqual(texts, Array(3).fill(paragraphs.join('\n\n')));
      return true;
    });
  await click(cora, 'Edit');

  step('the timeline begins with its date');
  const firstLine = cora.getByRole('region', { name: 'Timeline' }).getByRole('listitem').first();
  assert.match(await firstLine.innerText(), /^[A-Z][a-z]{2} \d+ [A-Z][a-z]+/);

  step('both leave the field at the same moment');
  await type(carl, 'Impact.', 'Impact by Carl.');
  await type(cora, 'Cause.', 'Cause by Cora.');
  await Promise.all([field(carl).blur(), field(cora).blur()]);
  await allHave('Impact by Carl.', 'Cause by Cora.', 'Recovery.');

  step('a save waits for the network, while a colleague adds a paragraph');
  await cora.context().setOffline(true);
  await write(cora, /$/, '\n\nTickets.');
  await write(carl, /$/, '\n\nWAL.');
  await stored('WAL.');
  await cora.context().setOffline(false);
  await allHave('Impact by Carl.', 'Cause by Cora.', 'Recovery.', 'WAL.', 'Tickets.');

  step('a save whose answer was lost counts once, also after a reload');
  let applied = false;
  await cora.route(UPDATE, async (route) => {
    if (!applied) await route.fetch();
    applied = true;
    await route.abort();
  });
  await write(cora, /$/, '\n\nLost');
  await stored('Lost');
  await write(cora, /$/, ' answer.');
  await write(carl, 'WAL.', 'Full WAL.');
  await stored('Full WAL.');
  await cora.reload();
  await field(cora).waitFor();
  await cora.unroute(UPDATE);
  await allHave('Impact by Carl.', 'Cause by Cora.', 'Recovery.', 'Full WAL.', 'Tickets.', 'Lost answer.');

  step('a conflict shows both texts, also after a reload');
  await cora.context().setOffline(true);
  await type(cora, /\n\nTickets[^]*/, '');
  await write(cora, 'Impact by Carl.', 'Impact: 40 minutes.');
  await write(carl, 'Impact by Carl.', 'Impact: 48 minutes.');
  await stored('48 minutes');
  await cora.context().setOffline(false);
  const conflict = cora.getByRole('group', { name: 'Conflict in What happened' });
  await conflict.waitFor();
  await cora.reload();
  await sees(conflict, 'Impact: 40 minutes.');
  await sees(conflict, 'Impact: 48 minutes.');
  await sees(cora, 'Settle the conflict in “What happened” before you publish.');
  assert.equal(await cora.getByText('Ready to publish').count(), 0);
  await look(cora, 'postmortem-conflict');
  assert.doesNotMatch((await read()).whatHappened, /40 minutes/);
  await click(cora, 'Keep both');
  await allHave('Impact: 48 minutes.', 'Impact: 40 minutes.', 'Cause by Cora.', 'Recovery.', 'Full WAL.');

  step('the cursor stays at its word when a change arrives');
  await field(carl).evaluate((area) => {
    area.focus();
    area.setSelectionRange(area.value.indexOf('Recovery'), area.value.indexOf('Recovery'));
  });
  await write(cora, 'Impact: 40 minutes.\n\n', '');
  await allHave('Impact: 48 minutes.', 'Cause by Cora.', 'Recovery.', 'Full WAL.');
  await carl.keyboard.type('Slow ');
  await field(carl).blur();
  await stored('Slow Recovery.');

  step('both change the timeline, and a missing event gets its time');
  await Promise.all([
    carl.getByRole('checkbox', { name: /SEV1/ }).uncheck(),
    cora.getByRole('checkbox', { name: /itrep/ }).uncheck(),
  ]);
  await until('both changes', async () => (await read()).timelineSeqs.length === 2);
  await click(cora, 'Add a missing event');
  await cora.getByRole('textbox', { name: 'Note' }).fill('Deploy 4812 went out');
  await cora.getByLabel('When it happened').fill('2020-03-04T13:50');
  await look(cora, 'postmortem-missing-event');
  await click(cora, 'Add note');
  await sees(carl, '3 selected');
  assert.match(await cli('postmortem', 'export', '1'), /2020-03-04 13:50 .*Deploy 4812 went out[^]*declared/);

  step('the text is published only after its last change was shown');
  await cli('postmortem', 'remedy', '1', 'Watch the WAL.');
  await click(carl, 'Publish');
  const dialog = carl.getByRole('dialog');
  await dialog.waitFor();
  await write(cora, 'Full WAL.', 'A full WAL volume.');
  await stored('volume');
  await click(dialog, 'Publish');
  await sees(dialog, 'A full WAL volume.');
  assert.equal((await read()).state, 'POSTMORTEM_STATE_DRAFT');
  await click(dialog, 'Publish');
  await sees(carl, 'Published internally');

  step('the published text is read and exported while the draft changes');
  await server.cli('cora', 'postmortem', 'happened', '1', 'Nothing worth mentioning.');
  await click(carl, 'Show the published text');
  await sees(carl.getByRole('article'), 'A full WAL volume.');
  await look(carl, 'postmortem-published');
  const [file] = await Promise.all([carl.waitForEvent('download'), click(carl, 'Export as Markdown')]);
  assert.match(fs.readFileSync(await file.path(), 'utf8'), /Published 2[^]*A full WAL volume/);
  assert.match(await cli('postmortem', 'show', '1', '--published'), /A full WAL volume/);
  await click(carl, 'Show the draft');
  await look(carl, 'postmortem-changed');

  step('an earlier text is restored in the console and the CLI');
  await click(carl, 'History');
  await sees(dialog, 'Saved by Cora Responder');
  await look(carl, 'postmortem-history');
  await click(dialog, /Published by Carl/);
  await sees(dialog, 'A full WAL volume.');
  await look(carl, 'postmortem-version');
  await click(dialog, 'Restore');
  await stored('volume');
  assert.equal((await read()).edited, undefined);
  assert.match(await cli('postmortem', 'history', '1'), /carl +published +happened \(\d+\), remedy \(14\)/);
  const first = (await cli('postmortem', 'history', '1', '-q')).split('\n').at(-1);
  assert.match(await cli('postmortem', 'version', '1', first), /Saved by ricardo[^]*Impact\./);
  await assert.rejects(cli('postmortem', 'restore', '1', first, '--part', 'remedy'), /no part/);
  await cli('postmortem', 'restore', '1', first, '--part', 'happened');
  await allHave('Impact.', 'Cause.', 'Recovery.');
  await assert.rejects(cli('postmortem', 'publish', '1', '--revision', '2'), /someone else has changed it/);
  await assert.rejects(cli('postmortem', 'remedy', '1', 'Late.', '--revision', '2'), /someone else has changed it/);

  step("the incident's timeline and the CLI sort notes by when they happened, and show corrections");
  await goTo(cora, '/i/1');
  await cora.getByRole('textbox', { name: 'Note' }).fill('The disk was at 90%');
  await click(cora, 'Note for an earlier time');
  await cora.getByLabel('When it happened').fill('2020-03-04T09:15');
  await click(cora.getByRole('dialog'), 'Add note');
  await sees(cora.locator('#timeline li').last(), 'The disk was at 90%');
  await look(cora, 'note-with-time');
  const seq = await cli('note', 'add', '1', 'The wrong disk', '--at', '2020-03-04T10:00Z', '-q');
  await cli('log', 'correct', '1', seq, 'The second disk');
  assert.match(await cli('note', 'list', '1'), /at 90%[^]*The second disk[^]*Deploy 4812/);
});
