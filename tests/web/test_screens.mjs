// SPDX-License-Identifier: Apache-2.0
// Every registered screen, for an admin: empty, with usual data, and overfull.
import assert from 'node:assert/strict';
import { DESK, look, navigate, receiver, sees, step, visitor, withServer } from './harness.mjs';
import { problemsOn } from './plain_text.mjs';
import { examplePaths, screenPaths } from './routes.mjs';
import { LONG, overfull, populate } from './setups.mjs';

// Those of populate() that are no ordinary words.
const IDS = ['router', 'postgres', 'logplex', 'pipelines', 'bamboo', 'aspen', 'runtime', 'drains', 'ricardo', 'blake', 'chris', 'noah', 'keiko', 'femi'];

// Gives each resource a display name that differs from its ID.
async function nameAll(server) {
  for (const [type, list] of [['User'], ['Team'], ['Schedule'], ['Policy', 'Policies'], ['Service'], ['Probe']]) {
    const plural = list ?? `${type}s`, items = (await server.call('ricardo', `${type}Service/List${plural}`))[plural.toLowerCase()] ?? [];
    for (const { name } of items.filter((item) => (item.displayName || item.name) === item.name))
      await server.call('ricardo', `${type}Service/Update${type}`, { [type.toLowerCase()]: { name, displayName: name[0].toUpperCase() + name.slice(1) } });
  }
}

await withServer(async (server) => {
  const page = await server.login({ timezoneId: 'Asia/Kolkata', permissions: ['clipboard-read', 'clipboard-write'] });
  const visit = visitor(page), problems = [];

  // Collects the problems of all screens, so that one run reports them all.
  async function check(path, state) {
    await visit(path);
    await look(page, `${path.slice(1).replaceAll('/', '_') || 'dashboard'}-${state}`).catch((error) => problems.push(error.actual?.join?.() ?? error.message));
    for (const text of await page.locator('.problem').allInnerTexts()) problems.push(`${path} (${state}): ${text}`);
    if (state !== 'full') for (const text of await problemsOn(page, state === 'usual' ? IDS : [])) problems.push(`${path} (${state}) has ${text}`);
    await page.setViewportSize({ width: 320, height: 640 });
    const width = await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => setTimeout(() => done(document.documentElement.scrollWidth)))));
    if (width > 320) problems.push(`${path} (${state}) is ${width} px wide on a small phone`);
    await page.setViewportSize(DESK);
  }

  step('empty screens show no shell command');
  for (const path of screenPaths.filter((list) => !/\*|\/new$|^\/login/.test(list))) await check(path, 'empty');

  step('every screen is served, shows names, passes axe and fits a small phone');
  await server.addUser('blake', 'commander', 'Blake');
  await server.addUser('chris', 'responder', 'Chris Stolt');
  await nameAll(server); // an announcement keeps the name that a person had then
  const examples = await populate(server, (await receiver()).url);
  await nameAll(server);
  for (const path of examplePaths(examples)) {
    assert.equal((await page.request.get(path)).status(), 200, path);
    if (path !== '/login/cli') await check(path, 'usual'); // needs a waiting CLI: see test_cli_login.mjs
  }

  step('the cluster screen has the YAML of watchfire export, and the audit log has the changes');
  await visit('/cluster');
  await page.getByText('Escalation policies and routes as YAML').click();
  await page.getByRole('button', { name: 'Copy as YAML' }).click();
  await sees(page, 'Copied');
  const exported = `${await server.cli('ricardo', 'export')}\n`, copied = await page.evaluate(() => navigator.clipboard.readText());
  for (const section of copied.split(/\n(?=routes:)/)) assert.ok(exported.includes(section), `${section}\nis not in\n${exported}`);
  await navigate(page, 'Settings', 'Access', 'Audit log');
  await sees(page, 'service logplex');

  step('overfull screens keep their shape, in dark mode');
  await server.apply(overfull);
  const trigger = (service, signal) => server.call('ricardo', 'AlertService/TriggerAlert', { service, signal });
  const { alert } = await trigger('router', { summary: LONG, details: 'x'.repeat(2000), url: `https://example.org/${'y'.repeat(300)}` });
  for (let i = 0; i < 25; i++) await trigger(`service-${i}`, { summary: i % 3 ? LONG : 'قاعدة البيانات لا تستجيب (primary)' });
  await page.emulateMedia({ colorScheme: 'dark' });
  for (const path of ['/', '/services', '/services/lifecycle/board', '/services/service-7', '/oncall', '/schedules', '/oncall/busy', '/alerts', `/alerts/${alert.id.slice(4)}`, '/reports', '/people'])
    await check(path, 'full');
  assert.deepEqual(problems, []);
});
