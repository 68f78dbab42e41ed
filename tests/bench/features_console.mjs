// SPDX-License-Identifier: Apache-2.0
// The browser of features.py. It logs in with the link in its argument, and then reads lines: "load PATH" loads the
// console there, "phone PATH" does so at a phone's size, "visit PATH" goes there as a link does, and "press REGEX"
// presses that button, in the open dialog if there is one. For each, it prints the heading and the API calls as JSON.
// If there is no such button, "missing" lists the others.
import { createInterface } from 'node:readline';
import { recordCalls } from '../web/company.mjs';
import { DESK, launchChromium, PHONE, visitor } from '../web/harness.mjs';

const QUIET_MS = 1500; // the console reads again after its event stream has opened, or has reported a change

// Returns the other buttons' names if there is no such button.
async function press(page, name) {
  const dialog = page.locator('dialog[open]');
  const within = (await dialog.count()) ? dialog.last() : page.locator('main');
  const button = within.getByRole('button', { name }).first();
  if (!(await button.count())) return within.getByRole('button').allInnerTexts();
  await button.click();
}

const link = new URL(process.argv[2]);
const browser = await launchChromium('--ignore-certificate-errors');
try {
  const page = await browser.newPage({ baseURL: link.origin, viewport: DESK, timezoneId: 'UTC' });
  page.setDefaultTimeout(60_000);
  await page.goto(link.href);
  await page.getByRole('button', { name: 'Log in as' }).click();
  await page.getByRole('navigation').first().waitFor();
  const visit = visitor(page);
  const calls = recordCalls(page);
  for await (const line of createInterface({ input: process.stdin })) {
    const [, verb, argument] = line.match(/(\w+) (.*)/);
    calls.length = 0;
    const missing = verb === 'press' ? await press(page, new RegExp(argument)) : undefined;
    const reload = ['load', 'phone'].includes(verb);
    if (reload) await page.setViewportSize(verb === 'phone' ? PHONE : DESK);
    if (verb !== 'press') await visit(argument, { reload });
    for (let seen; verb !== 'visit' && seen !== calls.length;) {
      seen = calls.length;
      await page.waitForTimeout(QUIET_MS);
    }
    console.log(JSON.stringify({ heading: await page.locator('main h1').first().innerText(), calls, missing }));
  }
} finally {
  await browser.close();
}
