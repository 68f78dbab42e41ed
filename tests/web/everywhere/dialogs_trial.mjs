// SPDX-License-Identifier: Apache-2.0
// What dialogs.mjs does to one dialog or form, which probe.choose() has chosen.
const REFUSAL = 'Refused by the test';
export const PREVIEW_MS = 350; // a preview waits for a pause in typing
const RETRY_MS = 10_000; // only ends the wait for a retry that never comes
const MAX_TABS = 200;

export async function click(page, place, clickCount) {
  await page.mouse.move(...place);
  await page.mouse.down({ clickCount });
  await page.mouse.up({ clickCount });
}

// Addresses are those of the test's own mock.
function textFor({ type, pattern, label, inputMode, placeholder }, url) {
  if (type === 'url' || /URL|Target|Issuer|Endpoint/.test(label) || /^https?:/.test(placeholder)) return url;
  if (type === 'email' || /mail/i.test(label)) return 'somebody@example.org';
  if (type === 'tel') return '+15550000001';
  if (/^\w+=/.test(placeholder)) return placeholder; // an example of a matcher
  const texts = [type === 'number' || /numeric|decimal/.test(inputMode) ? '1' : 'typed', '123456', '1h', 'a=b'];
  if (!pattern) return texts[0];
  return [...texts, pattern.replaceAll('\\', '')].find((text) => new RegExp(`^(?:${pattern})$`, 'v').test(text)) ?? '';
}

export class Trial {
  // fault(text) reports one. settle() waits until the console has its answers.
  constructor({ page, settle, fault, url, isDialog, handsOver }) {
    Object.assign(this, { page, keys: page.keyboard, settle, fault, url, isDialog, handsOver });
  }

  state = () => this.page.evaluate(() => window.probe.state());
  sent = () => this.page.evaluate(() => window.probe.sent());

  async #fillField(field) {
    const { page, keys } = this;
    if (field.role === 'combobox') {
      await keys.press('ArrowDown');
      await this.settle();
      await keys.press('ArrowDown');
      const offered = await page.evaluate(() => !!document.activeElement.getAttribute('aria-activedescendant'));
      if (!offered) await keys.insertText(textFor(field, this.url));
      await keys.press('Enter');
    } else if (field.type === 'select-one') await keys.press('ArrowDown');
    else if (field.type === 'checkbox') await keys.press('Space');
    else if (/^date|^time/.test(field.type)) {
      // The order in which a date is typed depends on the locale.
      const time = new Date(Date.now() + ++this.days * 86_400_000).toISOString();
      const [from, to] = { date: [0, 10], time: [11, 16] }[field.type] ?? [0, 16];
      await page.locator(':focus').fill(time.slice(from, to));
    } else if (!['radio', 'file', 'color', 'range', 'search'].includes(field.type))
      await keys.insertText(textFor(field, this.url));
  }

  // For a form that saves only what has changed.
  async #changeField(field) {
    if (field.type === 'datetime-local') {
      const input = this.page.locator(':focus');
      await input.fill(new Date(Date.parse(`${await input.inputValue()}Z`) - 60_000).toISOString().slice(0, 16));
    } else if (field.type === 'select-one' || field.role === 'combobox') await this.#fillField(field);
  }

  // Tabs to the main button. On its way it fills in the 'required' fields or 'all' empty ones, or changes those that are
  // 'filled'. False if Tab never gets there.
  async #fill(which) {
    const { page, keys } = this;
    this.days = 0;
    await page.evaluate(() => window.probe.enter());
    let typed = false;
    for (let tabs = 0; tabs < MAX_TABS; tabs++) {
      const field = await page.evaluate(() => window.probe.focused());
      if (field.place === 'main') return true;
      const isText = field.place === 'field' && !field.role && /^text/.test(field.type) && !field.pattern;
      const wanted = field.required || (which === 'all' && !/^date|^time/.test(field.type)) || (isText && !typed);
      if (field.place === 'field' && field.empty && wanted) await this.#fillField(field);
      else if (field.place === 'field' && !field.empty && !field.again && which === 'filled')
        await this.#changeField(field);
      else if (isText && !typed && !field.inputMode) await keys.press('End').then(() => keys.insertText('x'));
      typed ||= isText;
      await keys.press('Tab');
    }
    return false;
  }

  // Answers "Save this change?" if it is asked. Returns the writes that wait.
  async #confirmed() {
    await this.settle();
    if (await this.page.evaluate(() => !!window.probe.asksAgain())) {
      this.question = (await this.page.evaluate(() => window.probe.forms()))[0];
      await this.page.evaluate(() => window.probe.asksAgain().focus());
      await this.keys.press('Enter');
      await this.settle();
    }
    return this.sent();
  }

  // Nothing is answered between the two clicks. The pointer is near the edge, where a button that shrinks leaves it.
  async #doubleClick() {
    const { page } = this;
    await this.settle(PREVIEW_MS);
    const place = await page.evaluate(() => {
      window.probe.stalled = Promise.withResolvers();
      return window.probe.centreOf(window.probe.main, 0.1);
    });
    await page.mouse.move(...place);
    const before = await this.state();
    await click(page, place, 1);
    const between = await this.state();
    await click(page, place, 2);
    await page.evaluate(() => window.probe.stalled.resolve());
    const writes = await this.#confirmed();
    return { before, between, writes, after: await this.state() };
  }

  // Returns the first double click that sends something. A form may need more fields, or first show a warning.
  async #send(passes) {
    for (const which of passes) {
      if (which && !(await this.#fill(which))) return this.fault('Tab does not reach its main button');
      const result = await this.#doubleClick();
      if (result.writes.length) return result;
      if (result.between.open && !result.after.open && result.between.buttons !== result.before.buttons)
        return this.fault('a double click closes it, and saves nothing');
      if (!result.after.open) return;
    }
  }

  async #retried() {
    const retry = () => window.probe.writes.length;
    await this.page.waitForFunction(retry, null, { timeout: RETRY_MS }).catch(() => undefined);
    return this.sent();
  }

  // A form may read again before it shows the answer.
  async #answered() {
    const idle = () => !window.probe.main.isConnected || window.probe.main.ariaDisabled !== 'true';
    await this.page.waitForFunction(idle, null, { timeout: RETRY_MS }).catch(() => undefined);
    await this.settle();
  }

  async #cutConnection([write], before) {
    const { page, fault } = this;
    const isRepeat = (writes) => writes.length === 1 && writes[0].id === write.id;
    if (write.id) {
      await page.evaluate(() => window.probe.cut(false));
      if (!isRepeat(await this.#retried())) fault(`the automatic retry of ${write.method} is not the same request`);
    }
    await page.evaluate(() => window.probe.cut(true));
    await this.#answered();
    const { open, values, alerts, text } = await this.state();
    if (!open) return fault('it closes when the connection is lost');
    // A form may give way to its progress. The retry then shows whether it has kept its input.
    const lost = !values.length ? [] : before.values.filter((value, i) => value && value !== values[i]);
    if (lost.length && lost.every((value) => text.includes(value))) return; // queued, as notes are
    if (lost.length) fault(`a lost connection loses ${JSON.stringify(lost)}`);
    if (!/Not confirmed|cannot be reached/.test(alerts + text)) fault('it does not say that the connection is lost');
    await page.evaluate(() => window.probe.main.focus());
    await this.keys.press('Enter');
    const again = await this.#confirmed();
    if (!isRepeat(again))
      fault(`Enter after a lost ${write.method} sends ${JSON.stringify(again)}, not the same request`);
    return again.length;
  }

  async #refuse() {
    const { page, fault } = this;
    await page.evaluate((text) => window.probe.refuse(text), REFUSAL);
    await this.#answered();
    const { open, alerts } = await this.state();
    if (!open) return fault('it closes after a refusal');
    if (!alerts.includes(REFUSAL)) return fault('it does not show a refusal');
    const editable = await page.evaluate(() => (window.probe.editable()?.focus(), !!window.probe.editable()));
    if (!editable) return;
    await this.keys.insertText('y');
    if ((await this.state()).errors.includes(REFUSAL)) fault('a refusal stays after an edit');
  }

  // Returns whether the form has sent a write.
  async run(passes = ['required', 'all', undefined, 'filled', undefined]) {
    const sent = await this.#send(passes);
    if (!sent) return false;
    const { before, between, after, writes } = sent;
    if (writes.length > 1) this.fault(`a double click sends ${writes.map(({ method }) => method)}`);
    const givesWay = this.handsOver || (this.question && after.dialogs > 0);
    if (!after.open && !givesWay) this.fault('it closes before its write is answered');
    const moved = [between, ...(this.isDialog ? [after] : [])].find(({ buttons }) => buttons !== before.buttons);
    if (moved?.open) this.fault(`its buttons move under the pointer, from ${before.buttons} to ${moved.buttons}`);
    if (after.open && (await this.#cutConnection(writes, before))) await this.#refuse();
    const end = await this.state();
    if (this.isDialog && end.open && !moved && !this.question && end.buttons !== before.buttons)
      this.fault(`an error moves its buttons, from ${before.buttons} to ${end.buttons}`);
    return true;
  }
}
