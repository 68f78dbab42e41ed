// SPDX-License-Identifier: Apache-2.0
// Finds the dialogs and forms of each route by pressing its buttons, menu entries and tabs, and puts each through
// dialogs_trial.mjs. A button that writes by itself gets a double click. No write reaches the server.
import { goTo, receiver, until } from '../harness.mjs';
import { addData } from './dialogs_data.mjs';
import { describeMethods, findControls, interceptWrites } from './dialogs_probe.mjs';
import { scenes, triedElsewhere } from './dialogs_scenes.mjs';
import { compareWithSources } from './dialogs_sources.mjs';
import { click, PREVIEW_MS, Trial } from './dialogs_trial.mjs';
import { falseClaims, MAY_BE_SILENT, REASON } from './reads.mjs';

const SAMPLE = { routes: 6, openers: 5, scenes: 1 }; // openers of each screen or dialog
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
  named = new Set(); // the components that scenes have opened
  reads = 0; // of dialogs, that were made to fail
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

  // A trail is a path, and what is done there: the label of what is pressed, or a step of a scene. The read `failing`
  // fails in its last step.
  async #reach(trail, failing) {
    if (this.#shown === trail && !failing) return true;
    const { page } = this;
    const [path, ...steps] = trail;
    this.#shown = undefined;
    await this.#open(path);
    for (const [i, step] of steps.entries()) {
      const plan = failing && i === steps.length - 1 ? { method: failing, reason: REASON } : undefined;
      await page.evaluate((one) => window.probe.onNextPress(one), plan);
      if (typeof step === 'function') await step(page).then(() => this.settle());
      else if (!(await this.#pressByKey(step))) return false;
    }
    if (!failing) this.#shown = trail;
    return true;
  }

  // Opens a dialog again for each read that its opening has made.
  async #failReads(trail, reads, healthy) {
    const { page } = this;
    for (const method of reads.filter((one) => !MAY_BE_SILENT.test(one) && one !== 'GetClusterStatus')) {
      if (!(await this.#reach(trail, method))) continue;
      await this.settle(PREVIEW_MS);
      const { hit, lines, text } = await page.evaluate(
        (name) => ({ hit: window.probe.reads.has(name), lines: window.probe.lines(), text: document.body.innerText }),
        method,
      );
      if (!hit) continue; // its answer was kept
      this.reads++;
      if ((await this.#sent()).length) continue; // the read only decided whether to ask first
      const shown = lines.join(' ').trim() || text;
      if (!shown.includes(REASON) && !/could not be (checked|loaded)/.test(shown))
        this.#fault(trail, `it does not say that ${method} has failed`);
      for (const claim of falseClaims(lines, healthy)) this.#fault(trail, `it says "${claim}" while ${method} fails`);
    }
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
  async #tryForms(trail, forms, scene) {
    const { page, settle, url } = this;
    for (const [index, { isDialog, title, verb, text }] of forms.entries()) {
      const name = (isDialog ? `${title} [${verb}]` : `${trail[0].split('/')[1]} [${verb}]`).replace(/\d+/g, 'N');
      if ((this.outcomes.has(name) && !scene) || !(await this.#reach(trail))) continue;
      if ((await this.#forms())[index]?.verb !== verb) continue;
      this.#shown = undefined;
      if (isDialog) this.dialogs.push({ title, text });
      const fault = (what) => this.#fault([...trail, `[${verb}]`], what);
      await page.evaluate((i) => window.probe.choose(i), index);
      if (isDialog && !(await page.evaluate(() => window.probe.box.contains(document.activeElement))))
        fault('it does not take the focus');
      if (isDialog) await settle(PREVIEW_MS);
      const [reads, healthy] = await page.evaluate(() => [[...window.probe.reads], window.probe.lines()]);
      const trial = new Trial({ page, settle, fault, url, isDialog, handsOver: scene?.remark === 'hands over' });
      let sent = !!verb && (await trial.run());
      // An editor that was left unchanged closes without a write.
      const closed = verb && !sent && isDialog && !(await page.evaluate(() => window.probe.state().dialogs));
      if (closed && !scene && (await this.#reach(trail))) {
        this.#shown = undefined;
        await page.evaluate((i) => window.probe.choose(i), index);
        sent = await trial.run(['filled', 'all']);
      }
      this.outcomes.set(name, !verb ? 'no button' : sent ? 'sent' : 'not sent');
      if (trial.question) this.dialogs.push(trial.question);
      if (isDialog && (await page.evaluate(() => window.probe.state().open))) await this.#escape(trail);
      if (isDialog && trail.length > 1 && scene?.remark !== 'once') await this.#failReads(trail, reads, healthy);
    }
  }

  async play([file, title, trail, remark]) {
    this.#opened = undefined;
    const seen = this.dialogs.length;
    await this.#reach(trail);
    await this.settle(PREVIEW_MS);
    await this.#tryForms(trail, (await this.#forms()).slice(0, 1), { remark });
    const titles = this.dialogs.slice(seen).map((one) => one.title);
    if (titles.some((one) => one === title || title.test?.(one))) this.named.add(file);
    else this.#fault(trail, `it opens ${JSON.stringify(titles)}, not the dialog of ${file}`);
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

function summarise({ outcomes, dialogs, named: ofScenes, reads, buttons, complete, report }) {
  const named = (outcome) => [...outcomes].filter(([, one]) => one === outcome).map(([name]) => name);
  console.log(
    `${outcomes.size} dialogs and forms: ${named('sent').length} sent a write, and ${named('no button').length} have no main button`,
  );
  console.log(`${buttons} buttons that write without a form, and ${reads} failed reads of dialogs`);
  if (named('not sent').length) console.log(`sent nothing, so tried only by keyboard: ${named('not sent').join('; ')}`);
  if (!complete) return;
  const { total, missed } = compareWithSources(dialogs, [...ofScenes, ...Object.keys(triedElsewhere)]);
  console.log(`reached ${total - missed.length} of the ${total} components with a dialog`);
  for (const file of missed) report(`nothing opens the dialog of ${file}: add a scene to dialogs_scenes.mjs`);
}

async function installProbe(page) {
  await page.addInitScript(interceptWrites, describeMethods());
  await page.addInitScript(findControls);
  await page.reload();
}

// Tries one entry of a scene, in a page that is good for nothing else afterwards. Returns the faults.
export async function tryScene(page, entry) {
  const faults = [];
  await installProbe(page);
  await new Explorer({ page, report: (fault) => faults.push(fault) }).play(entry);
  return faults;
}

export async function tryDialogs({ server, page, paths, pick, full, report }) {
  const { WF_ROUTES, WF_SCENES } = process.env;
  const hook = await receiver(),
    { url } = hook;
  const more = await addData(server);
  await installProbe(page);
  const explorer = new Explorer({ page, pick, full, report, url, complete: full && !WF_ROUTES && !WF_SCENES });
  const all = [...paths, ...more.filter((path) => new RegExp(WF_ROUTES ?? '').test(path))];
  for (const path of WF_SCENES ? [] : new Set([...all.filter((one) => one === ALWAYS), ...pick(all, SAMPLE.routes)])) {
    console.log(`  ${path}`);
    await explorer.explore([path]).catch((error) => report(`${path}: ${error.stack}`));
  }
  const call = (method, request) => server.call('ricardo', method, request);
  const cli = (...words) => server.cli('ricardo', ...words);
  const names = WF_ROUTES ? [] : Object.keys(scenes).filter((name) => new RegExp(WF_SCENES ?? '').test(name));
  for (const name of pick(names, SAMPLE.scenes)) {
    const fail = (where) => async (error) =>
      void report(
        `${where}: ${error.stack}\n${(await page.locator('main').innerText()).replaceAll('\n', ' ').slice(0, 600)}`,
      );
    for (const entry of (await scenes[name]({ server, page, hook, call, cli }).catch(fail(name))) ?? []) {
      console.log(`  ${entry[0]}`);
      await explorer.play(entry).catch(fail(entry[0]));
    }
  }
  summarise(explorer);
  if (paths.includes(ALWAYS) && ![...explorer.outcomes.values()].includes('sent')) report('no form has sent a write');
}
