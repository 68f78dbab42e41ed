// SPDX-License-Identifier: Apache-2.0
// The part of dialogs.mjs that runs in the browser, as window.probe. It finds controls, and stands between the console
// and its server: only reads and dry runs pass, so the data stays as it is and the server contacts nobody.
import fs from 'node:fs';

// For each method: whether it is a read, and the numbers of its fields request_id and dry_run.
export function describeMethods() {
  const folder = new URL('../../../proto/watchfire/v1/', import.meta.url);
  const api = fs
    .readdirSync(folder)
    .map((file) => fs.readFileSync(new URL(file, folder), 'utf8'))
    .join('');
  const methods = {};
  for (const [, name, request, rest] of api.matchAll(/rpc (\w+)\((\w+)\)([^;{]*(?:;|\{[^}]*\}))/g)) {
    const fields = new RegExp(`\nmessage ${request} \\{(\\}|[^]*?\n\\})`).exec(api)?.[1] ?? '';
    const number = (field) => Number(new RegExp(` ${field} = (\\d+)`).exec(fields)?.[1] ?? 0);
    const reads = rest.includes('NO_SIDE_EFFECTS') || name === 'WatchEvents';
    methods[name] = { reads, requestId: number('request_id'), dryRun: number('dry_run') };
  }
  return methods;
}

// The writes wait in probe.writes until the test ends them.
export function interceptWrites(methods) {
  // The top-level numbers and texts of a protobuf message.
  function decode(bytes) {
    const fields = {};
    let at = 0;
    function varint() {
      let value = 0;
      for (let shift = 0; ; shift += 7) {
        value += (bytes[at] & 127) * 2 ** shift;
        if (!(bytes[at++] & 128)) return value;
      }
    }
    while (at < bytes.length) {
      const tag = varint(),
        size = { 1: () => 8, 2: varint, 5: () => 4 }[tag & 7]?.();
      fields[tag >> 3] = size === undefined ? varint() : new TextDecoder().decode(bytes.subarray(at, (at += size)));
    }
    return fields;
  }

  const send = window.fetch,
    probe = (window.probe = { writes: [], reads: new Set() });
  window.fetch = async (url, init) => {
    const method = String(url).split('/').at(-1),
      { reads, requestId, dryRun } = methods[method] ?? { reads: !init?.method };
    const fields = reads || !requestId ? {} : decode(init.body);
    if (method === probe.passes) return send(url, init);
    if (!reads && !fields[dryRun])
      return new Promise((resolve, reject) => probe.writes.push({ method, id: fields[requestId], resolve, reject }));
    // Only the client's single calls have this header.
    if (new Headers(init?.headers).has('watchfire-interactive')) probe.reads.add(method);
    if (method === probe.failing?.method)
      return Response.json({ code: 'internal', message: probe.failing.reason }, { status: 500 });
    await probe.stalled?.promise;
    return send(url, init);
  };
  window.open = () => null;
  addEventListener('submit', (event) => event.preventDefault()); // the browser must not post a form by itself

  // The reads before a press are the screen's, and may be what shows the button.
  let nextPress;
  probe.onNextPress = (failing) => (nextPress = { failing, reads: new Set() });
  const pressed = () => void (Object.assign(probe, nextPress), (nextPress = undefined));
  for (const type of ['keydown', 'click']) addEventListener(type, pressed, { capture: true });

  probe.sent = () => probe.writes.map(({ method, id }) => ({ method, id }));
  probe.refuse = (message) => {
    for (const { resolve } of probe.writes.splice(0))
      resolve(Response.json({ code: 'failed_precondition', message }, { status: 400 }));
  };
  // With forGood, the console finds that its time for retries is over.
  probe.cut = async (forGood) => {
    const { now } = Date;
    if (forGood) Date.now = () => now() + 60_000;
    for (const { reject } of probe.writes.splice(0)) reject(new TypeError('Failed to fetch'));
    await new Promise((done) => setTimeout(done));
    Date.now = now;
  };
  // Drafts, unconfirmed writes and queued notes.
  probe.forget = () => {
    sessionStorage.clear();
    for (const key of Object.keys(localStorage)) {
      localStorage.removeItem(key);
      dispatchEvent(new StorageEvent('storage', { key }));
    }
  };
}

export function findControls() {
  const { probe } = window;
  const all = (selector, within = document) => [...within.querySelectorAll(selector)];
  const visible = (element) => element.checkVisibility({ visibilityProperty: true });
  const labelOf = (element) => (element.ariaLabel ?? element.textContent).replace(/\s+/g, ' ').trim();
  function menuOf(entry) {
    const popover = entry.closest('[popover]');
    return popover ? all(`[popovertarget="${popover.id}"]`)[0] : entry.closest('details.menu')?.firstElementChild;
  }
  const topDialog = () => all('dialog[open]').at(-1);
  const mainOf = (form) =>
    all('button', form).findLast((one) => one.type === 'submit' && one.form === form && visible(one));

  // What may lead to a dialog, a form or a write: buttons, menu entries, and the tabs of one screen.
  function openers() {
    for (const fold of all('main details:not(.menu)')) fold.open = true;
    const isTab = (link) => link.pathname === location.pathname && /[?&](tab|view)=/.test(link.search);
    return all(
      'button, a[href], .segments input',
      topDialog() ?? document.querySelector(location.pathname === '/' ? 'body' : '.content'),
    ).filter(
      (one) =>
        visible(menuOf(one) ?? (one.matches('input') ? one.parentElement : one)) &&
        !one.matches(':disabled, :checked, [aria-disabled=true], dialog footer *, .token *, .token, .snippet *') &&
        !(one.popoverTargetElement && !menuOf(one)) &&
        !(one.form && one.type === 'submit') &&
        (!one.matches('a') || isTab(one)),
    );
  }
  const nameOf = (opener) => labelOf(opener.matches('input') ? opener.parentElement : opener);

  // Openers of one kind, such as the shifts of a timeline, have the same `kind`.
  probe.openers = () =>
    openers().map((one) => {
      const label = nameOf(one),
        inRow = one.closest('li, tr') && !menuOf(one);
      const words = one.ariaHasPopup ? '' : inRow ? label.split(' ')[0] : label.replace(/\d+/g, '');
      return { label, kind: `${words} ${one.className}`, inForm: !!one.form && !one.closest('dialog') };
    });

  // Focuses an opener, or first the button of its menu. Returns whether it is in a menu, or null if it is gone.
  probe.aim = (label) => {
    const opener = openers().find((one) => nameOf(one) === label);
    if (!opener) return null;
    Object.assign(probe, { opener, origin: menuOf(opener) ?? opener });
    probe.origin.focus();
    return !!menuOf(opener);
  };

  probe.centreOf = (element, across = 0.5) => {
    const hits = ({ left, top, width, height }) =>
      (element.labels?.[0] ?? element).contains(document.elementFromPoint(left + width / 2, top + height / 2));
    if (!hits(element.getBoundingClientRect())) element.scrollIntoView({ block: 'center', inline: 'center' });
    const { left, top, width, height } = element.getBoundingClientRect();
    return [left + width * across, top + height / 2];
  };

  // The top dialog, or else the forms of the screen.
  const forms = () => (topDialog() ? [topDialog()] : all('main form').filter(mainOf));
  probe.forms = () =>
    forms().map((one) => {
      const form = one.closest('form') ?? one.querySelector('form'),
        isDialog = one.matches('dialog');
      const title = isDialog ? (one.ariaLabel ?? labelOf(one.querySelector('h2'))) : '';
      return { isDialog, title, verb: form && mainOf(form) ? labelOf(mainOf(form)) : '', text: labelOf(one) };
    });
  probe.choose = (index) => {
    probe.box = forms()[index];
    probe.form = probe.box.closest('form') ?? probe.box.querySelector('form');
    probe.main = probe.form && mainOf(probe.form);
  };
  probe.asksAgain = () => topDialog() !== probe.box.closest('dialog') && topDialog()?.querySelector('footer .go');

  const fields = () =>
    all('input, textarea, select', probe.box).filter((one) => visible(one) && !one.matches(':disabled'));
  probe.enter = () => {
    probe.previous = undefined;
    (fields()[0] ?? probe.main).focus();
  };
  probe.focused = () => {
    const one = document.activeElement;
    const { type, required, pattern, value, checked, role, readOnly, inputMode, placeholder } = one;
    const label = one.ariaLabel ?? one.labels?.[0]?.textContent ?? '',
      hasTokens = !!one.closest('.tokens')?.querySelector('.token');
    const place = one === probe.main ? 'main' : fields().includes(one) && !readOnly ? 'field' : 'other';
    const again = one === probe.previous; // a date has several tab stops
    probe.previous = one;
    return {
      place,
      again,
      type,
      required,
      pattern,
      role,
      inputMode,
      placeholder,
      label,
      empty: type === 'checkbox' ? !checked : !value && !hasTokens,
    };
  };
  probe.state = () => {
    const boxOf = (button) => Object.values(button.getBoundingClientRect().toJSON()).slice(0, 4).map(Math.round).join();
    const { box, main } = probe,
      row = main?.isConnected ? [...main.parentElement.children].filter((one) => one.matches('button')) : [];
    return {
      open: box.isConnected && box.open !== false,
      dialogs: all('dialog[open]').length,
      values: fields().map((one) => (one.matches('[type=checkbox], [type=radio]') ? one.checked : one.value)),
      buttons: row.map(boxOf).join(' '),
      errors: all('.problem, [data-error]').map(labelOf).join(' '),
      alerts: all('[role=alert]').filter(visible).map(labelOf).join(' '),
      text: (document.querySelector('main') ?? document.body).textContent,
    };
  };
  probe.lines = () => (topDialog()?.innerText ?? '').split(/[\n\t]+/).map((line) => line.trim());
  probe.abandon = () => {
    probe.passes = probe.failing = undefined;
    for (const dialog of all('dialog[open]')) dialog.close();
    probe.refuse('The test has moved on');
  };
  probe.looks = () =>
    JSON.stringify([
      location.href,
      probe.openers(),
      all('dialog, :popover-open, .menu[open], main [role=alert]').length,
      all('input, textarea, select').map(({ value, checked }) => [value, checked]),
    ]);
  probe.editable = () =>
    fields().find(
      (one) => one.matches('textarea, [type=text]:not([role]), input:not([type], [role])') && !one.readOnly,
    );
}
