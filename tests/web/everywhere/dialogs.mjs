// SPDX-License-Identifier: Apache-2.0
// Finds the dialogs and forms of each route by pressing its buttons, menu entries and tabs, and puts each through
// dialogs_trial.mjs. A button that writes by itself gets a double click. No write reaches the server.
import { goTo, receiver, until } from '../harness.mjs';
import { addData } from './dialogs_data.mjs';
import { describeMethods, findControls, interceptWrites } from './dialogs_probe.mjs';
import { compareWithSources } from './dialogs_sources.mjs';
import { click, Trial } from './dialogs_trial.mjs';

const SAMPLE = { routes: 6, openers: 5 }; // openers of each screen or dialog
const ALWAYS = '/maintenance'; // its dialog has the longest button
const DEPTH = 3; // such as a tab, a button on it, and a button in its dialog

// Returns settle(ms), which waits at least that long, and until no request is under way.
function settler(page) {
  const pending = new Set();
  let started = 0;
  page.on('request', (request) => /WatchEvents/.test(request.url()) || (pending.add(request) && started++));
  for (const end of ['requestfinished', 'requestfailed']) page.on(end, (request) => pending.delete(request));
  page.on('load', () => pending.clear());
  return async (ms = 0) => {
    for (let before; before !== started; ms = 0) {
      if (pending.size) await until('the answers', () => !pending.size);
      before = started;
      await page.evaluate(
        (wait) => new Promise((done) => requestAnimationFrame(() => setTimeout(done, wait))),
        ms + 20,
      );
      if (pending.size) before = -1;
    }
  };
}

class Explorer {
  dialogs = []; // all that were seen
  outcomes = new Map(); // by name: 'sent', 'not sent' or 'no button'
  buttons = 0; // that write without a form
  #pressed = new Set();
  #opened; // the latest screen, as it looked at first
  #shown; // the trail that the screen is at, unless something has changed it

  constructor(context) {
    Object.assign(this, context, { settle: settler(context.page) });
  }

  #forms = () => this.page.evaluate(() => window.probe.forms());
  #openers = () => this.page.evaluate(() => window.probe.openers());
  #sent = () => this.page.evaluate(() => window.probe.sent());
  #fault = (trail, text) => void this.report(`${trail.join(' > ')}: ${text}`);

  // Brings an opener into view, and gives it the focus. False if it is gone.
  async #aim(label) {
    const inMenu = await this.page.evaluate((name) => window.probe.aim(name), label);
    if (inMenu) {
      await this.page.keyboard.press('Enter');
      await this.settle();
      await this.page.evaluate(() => window.probe.opener.focus());
    }
    return inMenu !== null;
  }

  async #pressByKey(label) {
    if (!(await this.#aim(label))) return false;
    await this.page.keyboard.press(
      (await this.page.evaluate(() => window.probe.opener.matches('input'))) ? 'Space' : 'Enter',
    );
    await this.settle();
    return true;
  }

  // Rendering a screen takes most of the time, so it is kept if closing its dialogs makes it as it was.
  async #open(path) {
    const { page } = this;
    const looks = () => page.evaluate(() => window.probe.looks());
    await page.evaluate(() => window.probe.abandon());
    if (this.#opened?.path === path) {
      await this.settle();
      await page.evaluate(() => window.probe.forget());
      if (this.#opened.looks === (await looks())) return;
    }
    await goTo(page, '/no-such-screen');
    await this.settle();
    await page.evaluate(() => window.probe.forget());
    await goTo(page, path);
    await page.locator('main h1').first().waitFor();
    await this.settle();
    await this.#openers(); // unfolds sections
    await this.settle();
    this.#opened = { path, looks: await looks() };
  }

  // A trail is a path, and the labels of what is pressed there.
  async #reach(trail) {
    if (this.#shown === trail) return true;
    const [path, ...labels] = trail;
    this.#shown = undefined;
    await this.#open(path);
    for (const label of labels) if (!(await this.#pressByKey(label))) return false;
    this.#shown = trail;
    return true;
  }

  async #escape(trail) {
    const { page } = this;
    // The first Escape may only close a picker's list.
    for (let i = 0; i < 2 && (await page.evaluate(() => window.probe.state().open)); i++)
      await page.keyboard.press('Escape');
    await this.settle();
    const { open, focus } = await page.evaluate(() => {
      const { origin, box } = window.probe,
        focused = document.activeElement;
      const returned = focused === origin || (focused !== document.body && !origin?.checkVisibility());
      return { open: box.isConnected && box.open, focus: returned ? '' : focused.outerHTML.slice(0, 80) };
    });
    if (open) this.#fault(trail, 'Escape does not close it');
    else if (focus && trail.length > 1) this.#fault(trail, `after Escape, the focus is on ${focus}`);
  }

  // Tries the forms that the trail shows, unless another trail has shown them.
  async #tryForms(trail, forms) {
    const { page, settle, url } = this;
    for (const [index, { isDialog, title, verb, text }] of forms.entries()) {
      const name = (isDialog ? `${title} [${verb}]` : `${trail[0].split('/')[1]} [${verb}]`).replace(/\d+/g, 'N');
      if (this.outcomes.has(name) || !(await this.#reach(trail))) continue;
      if ((await this.#forms())[index]?.verb !== verb) continue;
      this.#shown = undefined;
      if (isDialog) this.dialogs.push({ title, text });
      const fault = (what) => this.#fault([...trail, `[${verb}]`], what);
      await page.evaluate((i) => window.probe.choose(i), index);
      if (isDialog && !(await page.evaluate(() => window.probe.box.contains(document.activeElement))))
        fault('it does not take the focus');
      const trial = new Trial({ page, settle, fault, url, isDialog });
      this.outcomes.set(name, !verb ? 'no button' : (await trial.run()) ? 'sent' : 'not sent');
      if (trial.question) this.dialogs.push(trial.question);
      if (isDialog && (await page.evaluate(() => window.probe.state().open))) await this.#escape(trail);
    }
  }

  // Clicks an opener. If that sends a write or opens a dialog, it clicks again. Returns the forms that it has led to,
  // or nothing if there is nothing more to explore.
  async #press(trail, label, before) {
    const { page } = this;
    if (!(await this.#reach(trail)) || !(await this.#aim(label))) return;
    const place = await page.evaluate(() => window.probe.centreOf(window.probe.opener)),
      address = page.url();
    await click(page, place, 1);
    await this.settle();
    const [forms, writes, openers] = await Promise.all([this.#forms(), this.#sent(), this.#openers()]);
    const names = (list) => JSON.stringify(list.map((one) => one.label ?? [one.title, one.verb]));
    const same = names(forms) === names(before.forms);
    if (same && !writes.length && names(openers) === names(before.openers) && page.url() === address) return;
    this.#shown = undefined;
    if (new URL(page.url()).pathname !== new URL(address).pathname) return;
    if (writes.length || (forms[0]?.isDialog && forms[0].title !== before.forms[0]?.title)) {
      await click(page, place, 2);
      await this.settle();
      const more = (await this.#sent()).slice(writes.length).map(({ method }) => method);
      if (more.length) this.#fault([...trail, label], `a second click sends ${more}`);
      if (names(await this.#forms()) !== names(forms))
        this.#fault([...trail, label], 'a second click changes the dialog');
    }
    if (writes.length && !forms[0]?.isDialog) return void this.buttons++;
    return { forms, openers };
  }

  async explore(trail, found) {
    if (!found && !(await this.#reach(trail))) return;
    const here = found ?? { forms: await this.#forms(), openers: await this.#openers() };
    await this.#tryForms(trail, here.forms);
    const section = trail[0].split('/')[1];
    const fresh = here.openers.filter(({ kind, inForm }) => {
      const key = `${section} ${here.forms[0]?.title ?? ''} ${kind}`.replace(/\d+/g, '');
      // The buttons in an editor add and remove its rows.
      const skipped = inForm && /\/(new|edit)$/.test(trail[0]);
      return !skipped && !this.#pressed.has(key) && this.#pressed.add(key);
    });
    const openers = trail[0] === ALWAYS && trail.length === 1 ? fresh : this.pick(fresh, SAMPLE.openers);
    for (const { label } of trail.length > (this.full ? DEPTH : 1) ? [] : openers) {
      const next = await this.#press(trail, label, here);
      if (next) await this.explore([...trail, label], next);
    }
  }
}

function summarise({ outcomes, dialogs, buttons, full }) {
  const named = (outcome) => [...outcomes].filter(([, one]) => one === outcome).map(([name]) => name);
  console.log(
    `${outcomes.size} dialogs and forms: ${named('sent').length} sent a write, and ${named('no button').length} have no main button`,
  );
  console.log(`${buttons} buttons that write without a form`);
  if (named('not sent').length) console.log(`sent nothing, so tried only by keyboard: ${named('not sent').join('; ')}`);
  if (!full) return;
  const { total, missed } = compareWithSources(dialogs);
  console.log(`reached ${total - missed.length} of the ${total} components with a dialog; not: ${missed.join(' ')}`);
}

export async function tryDialogs({ server, page, paths, pick, full, report }) {
  const { url } = await receiver();
  const more = await addData(server);
  await page.addInitScript(interceptWrites, describeMethods());
  await page.addInitScript(findControls);
  await page.reload();
  const explorer = new Explorer({ page, pick, full, report, url });
  const all = [...paths, ...more.filter((path) => new RegExp(process.env.WF_ROUTES ?? '').test(path))];
  for (const path of new Set([...all.filter((one) => one === ALWAYS), ...pick(all, SAMPLE.routes)])) {
    console.log(`  ${path}`);
    await explorer.explore([path]).catch((error) => report(`${path}: ${error.stack}`));
  }
  summarise(explorer);
  if (paths.includes(ALWAYS) && ![...explorer.outcomes.values()].includes('sent')) report('no form has sent a write');
}
