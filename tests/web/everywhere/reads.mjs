// SPDX-License-Identifier: Apache-2.0
// Delays and fails each read of each screen. The screen must show the failure, recover on Retry, and say "none" only
// where it also does when the read succeeds.
/* global network */
import { goTo, step, takesRequestId, visitor } from '../harness.mjs';
import { DAY } from '../setups.mjs';

// docs/spec/console.md says what each of these falls back to.
export const MAY_BE_SILENT = /\b(CheckStatusDraft|GetAllowedActions|GetDisplayNames|RenderMarkdown)$/;
export const REASON = 'Failed by the test';
const NONE = /\b(no|none|nobody|nothing|never|empty|not (now|set|yet))\b|(?<![\w.:,/-])0(?![\w.:,/-]| (s|ms|min)\b)/i;
const BLANK = '/no-such-screen';
const SAMPLE = { routes: 8, shellReads: 1 };

// Runs in the browser, where it costs far less than Playwright's routing. It holds or fails the calls of one method.
function installNetwork({ reason, blank }) {
  if (location.protocol === 'about:') return;
  history.replaceState(null, '', blank); // the console starts without a screen, so that only the shell reads
  const send = window.fetch,
    plan = JSON.parse(sessionStorage.getItem('test network') ?? '{}');
  let pending = 0,
    calls = 0;
  const frame = () => new Promise((done) => requestAnimationFrame(() => setTimeout(done)));
  const network = (window.network = {
    seen: new Set(),
    set(method, mode) {
      network.gate?.resolve();
      Object.assign(network, { method, mode, gate: Promise.withResolvers() });
      if (mode !== 'fail') network.hit = false;
    },
    // The limit only ends a wait for something that does not happen.
    async until(condition, limitMs) {
      for (const end = performance.now() + limitMs; !condition(); await frame())
        if (performance.now() > end) return false;
      return true;
    },
    // Returns the screen's lines once all calls that are not held have been answered and drawn.
    async lines() {
      for (let before; before !== calls || pending; await frame()) {
        before = pending ? undefined : calls;
        await frame();
      }
      return document.body.innerText.split(/[\n\t]+/).map((line) => line.trim());
    },
  });
  network.set(plan.method, plan.mode);

  window.fetch = async (url, init) => {
    const method = /watchfire\.v1\.(.*)/.exec(url)?.[1];
    // Only the client's single calls have the first header. The check of the connection belongs to no screen.
    const headers = new Headers(init?.headers);
    const checksLink = method?.endsWith('/GetClusterStatus') && headers.has('connect-timeout-ms');
    if (!headers.has('watchfire-interactive') || checksLink) return send(url, init);
    network.seen.add(method);
    if (method === network.method) network.hit = true;
    if (method === network.method && network.mode === 'hold') await network.gate.promise;
    if (method === network.method && network.mode === 'fail')
      return Response.json({ code: 'internal', message: reason }, { status: 500 }); // which only Retry repeats
    pending++;
    calls++;
    try {
      const response = await send(url, init);
      return new Response(await response.arrayBuffer(), response);
    } finally {
      pending--;
    }
  };
}

const linesOn = (page) => page.evaluate(() => network.lines());
const readsSeen = async (page) =>
  (await page.evaluate(() => [...network.seen]))
    .filter((one) => !takesRequestId(one) && !MAY_BE_SILENT.test(one))
    .sort();
const showsFailure = (page) =>
  page.evaluate((reason) => network.until(() => document.body.textContent.includes(reason), 10_000), REASON);

async function leave(page) {
  await goTo(page, BLANK);
  await page.evaluate(() =>
    network.until(() => document.querySelector('h1')?.textContent === 'Page not found', 10_000),
  );
}

// Lets all calls through, and presses Retry. Returns false if the failure stays on the screen.
const recover = (page) =>
  page.evaluate((reason) => {
    network.set();
    return network.until(() => {
      [...document.querySelectorAll('[role=alert] button')].find(({ textContent }) => textContent === 'Retry')?.click();
      return !document.body.textContent.includes(reason);
    }, 10_000);
  }, REASON);

// The sentences that say "none" more often than on the healthy screens. Ages and countdowns may differ between them.
// So may what stands before that word, such as a person's ID in place of their name, and clauses after a comma.
export function falseClaims(lines, ...healthy) {
  const shape = (text) =>
    text
      .slice(text.search(NONE))
      .toLowerCase()
      .replace(/,.*|\.$/, '')
      .replace(/[1-9]\d*/g, '1');
  const claimsIn = (screen) =>
    screen
      .flatMap((line) => line.split(/ · |(?<=\.) /))
      .filter((part) => NONE.test(part) && !part.includes('could not be loaded'));
  const times = (claim, screen) => claimsIn(screen).filter((other) => shape(other) === shape(claim)).length;
  return [...new Set(claimsIn(lines))].filter((claim) =>
    healthy.every((screen) => times(claim, lines) > times(claim, screen)),
  );
}

// Visits a screen with a good connection. Its tabs are the links that differ from it only in the query.
async function survey({ page, visit, report }, path) {
  await leave(page);
  await page.evaluate(() => network.seen.clear());
  await visit(path);
  const healthy = await linesOn(page);
  if (healthy.some((line) => line.includes('could not be loaded')))
    report(`${path} shows a failure although none was made`);
  const tabs = await page.$$eval('main a.tab:not([aria-current])', (links) =>
    links.filter((a) => a.pathname === location.pathname && a.search).map((a) => a.pathname + a.search),
  );
  return { path, healthy, tabs, reads: await readsSeen(page) };
}

// Returns false if the screen did not make the read again: a timer or an event had caused it.
async function tryRead({ page, report }, { path, healthy }, method) {
  await leave(page);
  await page.evaluate((held) => network.set(held, 'hold'), method);
  await goTo(page, path);
  if (!(await page.evaluate(() => network.until(() => network.hit, 3500)))) {
    await recover(page);
    return false;
  }
  const states = { 'is slow': await linesOn(page) };

  await page.evaluate((failing) => network.set(failing, 'fail'), method);
  if (!(await showsFailure(page))) report(`${path} does not say that ${method} has failed`);
  states.fails = await linesOn(page);

  if (!(await recover(page))) report(`${path} does not recover on Retry after ${method} has failed`);
  const recovered = await linesOn(page);
  for (const [state, lines] of Object.entries(states))
    for (const claim of falseClaims(lines, healthy, recovered))
      report(`${path} says "${claim}" while ${method} ${state}`);
  return true;
}

// The shell reads once for all screens, so the console is loaded with the failure, and then visits them.
async function tryShellRead({ server, page, visit, report }, screens, method) {
  const plan = (value) => page.evaluate((text) => sessionStorage.setItem('test network', text), JSON.stringify(value));
  await plan({ method, mode: 'fail' });
  await visit('/alerts', { reload: true });
  await plan({});
  if (!(await showsFailure(page))) report(`the shell does not say that ${method} has failed`);
  const suspects = [];
  for (const { path, healthy } of screens) {
    await goTo(page, path);
    const lines = await linesOn(page);
    if (falseClaims(lines, healthy).length) suspects.push({ path, healthy, lines });
  }
  await leave(page);
  if (!(await recover(page))) report(`the shell does not recover on Retry after ${method} has failed`);
  // A claim may have become true since the survey.
  // Without the overview the console does not know its user, and may say of them what it tells an onlooker.
  const onlooker = method.endsWith('/GetOverview') && suspects.length && (await server.open('onlooker', '/alerts'));
  for (const { path, healthy, lines } of suspects) {
    await visit(path);
    const truths = [healthy, await linesOn(page)];
    if (onlooker) {
      await visitor(onlooker)(path);
      truths.push((await onlooker.innerText('body')).split(/[\n\t]+/).filter((line) => !/\byour?\b/i.test(line)));
    }
    for (const claim of falseClaims(lines, ...truths))
      report(`${path} says "${claim}" while the shell's ${method} fails`);
  }
  if (onlooker) await onlooker.context().close();
}

// With three schedules in its team, the On-call screen speaks of the viewer's own shifts.
const moreSchedules = ['edge', 'storage'].map((name) => ({
  name,
  owner_team: 'runtime',
  time_zone: 'UTC',
  layers: [{ users: ['noah'], unit: 'week', first_handover: new Date(Date.now() - DAY).toISOString().slice(0, 16) }],
}));

export async function tryReads(context) {
  const { server, page, visit, paths, pick } = context;
  await server.apply({ schedules: moreSchedules });
  await server.addUser('onlooker', 'responder');
  await page.addInitScript(installNetwork, { reason: REASON, blank: BLANK });
  await visit('/alerts', { reload: true });
  await page.evaluate(() =>
    network.until(() => network.seen.size && !document.querySelector('[data-loading]'), 60_000),
  );
  await linesOn(page);
  const shellReads = await readsSeen(page);

  const screens = [];
  let tried = 0;
  for (const route of pick(paths, SAMPLE.routes)) {
    const own = [await survey(context, route)];
    for (const tab of pick(own[0].tabs, 1)) own.push(await survey(context, tab));
    for (const screen of own) {
      step(`${screen.path}: ${screen.reads.map((method) => method.split('/')[1]).join(', ')}`);
      for (const method of screen.reads) tried += await tryRead(context, screen, method);
    }
    screens.push(...own);
  }
  for (const method of pick(shellReads, SAMPLE.shellReads)) {
    step(`the shell: ${method}`);
    await tryShellRead(context, screens, method);
  }
  console.log(`tried ${tried} reads on ${screens.length} screens`);
  if (!tried || !shellReads.length) context.report('the test saw no reads');
}
