// SPDX-License-Identifier: Apache-2.0
// What only a real browser shows of logging in: where it sends the cookie, and what it lets other pages do.
import assert from 'node:assert/strict';
import { look, sees, step, until, withCluster } from './harness.mjs';

await withCluster(async (cluster) => {
  const [fra, iad] = cluster.nodes, home = `https://127.0.0.1:${fra.port}`;
  const cli = (user, ...words) => cluster.cli(user, '--endpoint', `127.0.0.1:${fra.port}`, ...words);
  await cli('ricardo', 'incident', 'declare', 'Git pushes time out');

  step('the console sends a stranger to /login, and a token leads back');
  const page = await cluster.stranger();
  await page.goto('/?from=mail');
  await page.waitForURL('/login?next=%2F%3Ffrom%3Dmail');
  await look(page, 'login');
  await page.getByLabel('Token').fill('wf_wrong');
  await page.keyboard.press('Enter');
  await sees(page, 'does not know that token');
  await look(page, 'login-refused');
  await page.getByLabel('Token').fill(await cli('blake', 'token', 'create', 'browser', '-q'));
  await page.keyboard.press('Enter');
  await page.waitForURL('/?from=mail');
  await sees(page, 'Git pushes time out');
  assert.equal(await page.evaluate(() => document.cookie), '');

  step('a page at another port gets the cookie sent, and nothing done');
  const other = await page.context().newPage();
  const call = `${home}/watchfire.v1.IncidentService/DeclareIncident`;
  await other.goto(`https://127.0.0.1:${iad.port}/healthz`);
  await other.evaluate(async (url) => {
    for (const options of [{ mode: 'no-cors' }, { mode: 'no-cors', referrerPolicy: 'no-referrer' }, { headers: { 'content-type': 'application/json' } }])
      await fetch(url, { method: 'POST', credentials: 'include', body: new Blob(['{"title":"forged"}']), ...options }).catch(() => {});
    await fetch(url.replace('DeclareIncident', 'ListIncidents?encoding=json&message={}'), { mode: 'no-cors', credentials: 'include' }).catch(() => {});
  }, call);
  await until('the refusal of the cookie', async () => /cross-site/.test(await cli('ricardo', 'audit', '--refusals')));
  assert.doesNotMatch(await cli('ricardo', 'incident', 'list'), /forged/);
  await other.close();

  step('a session that is revoked leaves the console at once');
  await cli('ricardo', 'session', 'revoke', '--all', '--user', 'blake', '-y');
  await page.waitForURL('/login?next=%2F%3Ffrom%3Dmail&why=ended');
  await sees(page, 'Your session was ended');

  step('a link on another site logs in with one key');
  const link = await cli('chris', 'login', '/?from=mail', '-q');
  await page.route('https://chat.example/', (route) => route.fulfill({ contentType: 'text/html', body: `<a href="${link}">link</a>` }));
  await page.goto('https://chat.example/');
  await page.getByText('link').click();
  await sees(page, 'Log in as Chris Stolt');
  await look(page, 'login-link');
  await page.getByRole('button').press('Enter');
  await page.waitForURL('/?from=mail');
  await sees(page, 'Live from fra');
  await page.goto(link);
  await sees(page, 'This link was used');
  await look(page, 'login-link-used');
});
