// SPDX-License-Identifier: Apache-2.0
// Parts of 10,000 words in scripts with two and three bytes a character reach every reader of a cluster whole.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { sees, step, until, withCluster } from './harness.mjs';
import { mailbox } from './mailbox.mjs';

function essay(word, end) {
  const paragraph = (n) => `**${n}** ${Array(50).fill(word).join(' ')}`;
  return [...Array.from({ length: 200 }, (_, n) => paragraph(n)), `## ${end}`].join('\n\n');
}
const parts = {
  happened: essay('தரவுத்தளம்', 'Tamilend'),
  remedy: essay('сервера', 'Russianend'),
  'public-happened': essay('செயலிழப்பு', 'Publicend'),
};

await withCluster(async (cluster) => {
  const cli = (...words) => cluster.cli('ricardo', ...words);
  const mail = await mailbox();
  const leader = await cluster.leader(),
    follower = cluster.nodes.find((node) => node !== leader);
  await cluster.call('ricardo', 'ProviderService/CreateProvider', { provider: mail.provider });
  await cli('site', 'create', 'status', 'https://status.example.org', '--group', 'API', '--mail', 'mail');
  await cli('subscriber', 'add', 'customer@example.org');
  await cli('stakeholder', 'create', 'company', '--email', 'staff@example.org', '--internal-postmortems');
  await cli('incident', 'declare', 'The database is gone', '--group', 'API');
  await cli('status', 'post', '1', 'issue', 'Requests are failing.');
  await cli('incident', 'resolve', '1');
  await cli('status', 'post', '1', 'resolved', 'Requests work again.');
  const page = await cluster.open('ricardo', '/i/1/review', { at: follower });

  step('the console, the CLI and JSON with escapes save them, also through a follower');
  await page.getByRole('textbox', { name: 'What happened' }).fill(parts.happened);
  await page.getByRole('button', { name: 'Preview' }).click();
  await page.getByRole('heading', { name: 'Tamilend' }).waitFor();
  fs.writeFileSync(`${cluster.dir}/part.md`, parts.remedy);
  await cli('postmortem', 'remedy', '1', '--file', `${cluster.dir}/part.md`);
  const escaped = JSON.stringify({
    postmortem: { incidentId: 'INC-1', publicWhatHappened: parts['public-happened'] },
  }).replace(/[^\0-\x7f]/g, (c) => `\\u${c.charCodeAt(0).toString(16).padStart(4, '0')}`);
  const answer = await cluster.ask('ricardo', follower, '/watchfire.v1.PostmortemService/UpdatePostmortem', escaped);
  assert.equal(answer.status, 200, answer.text);
  await cli('postmortem', 'apology', '1', 'We are sorry.');
  await cli('postmortem', 'public-remedy', '1', 'We add a replica.');
  await page.getByRole('heading', { name: 'Russianend' }).waitFor();
  await until('the save', async () => (await cli('postmortem', 'show', '1')).includes('Tamilend'));

  step('a longer part is refused, and the error names the limit');
  for (const bytes of [330_000, 393_100]) {
    fs.writeFileSync(`${cluster.dir}/part.md`, 'x'.repeat(bytes));
    await assert.rejects(cli('postmortem', 'remedy', '1', '--file', `${cluster.dir}/part.md`), /327680/);
  }

  step('both versions are published in one event');
  await cli('postmortem', 'publish', '1', '--status-site');
  await sees(page, 'Published internally');
  assert.match((await mail.takeEmail('staff@example.org', ({ text }) => /Tamilend/.test(text))).html, /Russianend/);
  await mail.takeEmail('customer@example.org', ({ html }) => /Publicend[^]*replica/.test(html));
  const stranger = await cluster.stranger({ ignoreHTTPSErrors: true });
  const outside = await cluster.listenForOutsiders(leader);
  await until('the status page', async () => {
    const response = await stranger.request.get(`${outside}/incidents/1`, { headers: { host: 'status.example.org' } });
    return /Publicend<\/h[^]*Requests are failing/.test(await response.text());
  });

  step('exports, search and the event log have them');
  const markdown = await cli('postmortem', 'export', '1');
  assert.ok(markdown.includes(parts.happened) && markdown.includes(parts.remedy));
  assert.match(await cli('postmortem', 'export', '1', 'html'), /Tamilend<\/h3>[^]*Russianend<\/h3>/);
  assert.ok(
    (await cli('postmortem', 'export', '1', '--only', 'public', '--published')).includes(parts['public-happened']),
  );
  assert.match(await cli('log', 'search', 'Publicend'), /INC-1/);
  assert.match(await cli('log', 'show', '1'), /published/);
  await cli('log', 'export', `${cluster.dir}/log`);
  assert.match(await cli('log', 'verify', '--file', `${cluster.dir}/log`), /valid/);
});
