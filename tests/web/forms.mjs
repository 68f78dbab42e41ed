// SPDX-License-Identifier: Apache-2.0
// Steps for tests of the console's forms.
import { goTo, sees } from './harness.mjs';

// Chooses a type in the dialog "Create integration" or "Create monitor".
export async function add(page, noun, type) {
  await page
    .getByRole('button', { name: `Create ${noun}` })
    .first()
    .click();
  await page.getByRole('dialog').getByRole('link', { name: type }).click();
}

// Opens the first "Override", "Request cover" or "Swap", and waits for its fields.
export async function changeShift(page, kind, within = page) {
  await within.getByRole('button', { name: kind, exact: true }).first().click();
  await page.getByRole('dialog').getByLabel('Reason').waitFor();
}

// Unfolds the dashboard's line of problems.
export const showProblems = (page) => page.locator('summary', { hasText: /\d+ setup warning/ }).click();

// From now on, answers "Save anyway" whenever a dry run warns. For tests about something else: whether a change of shifts
// warns depends on the day, and on whether its dialog has shown the warning yet.
export async function acceptWarnings(page) {
  function watch() {
    new MutationObserver(() => {
      const button = document.querySelector('body > dialog[open] .go');
      if (button?.textContent.trim() === 'Save anyway') button.click();
    }).observe(document, { subtree: true, attributeFilter: ['open'] });
  }
  await page.addInitScript(watch);
  await page.evaluate(watch);
}

export function formSteps(page) {
  const field = (label) => page.getByLabel(label, { exact: true });
  const press = (name, within = page) => within.getByRole('button', { name, exact: true }).click();
  const confirm = (name) => press(name, page.getByRole('dialog'));
  const errorAt = (label, text) =>
    page
      .locator('.field', { has: page.getByText(label, { exact: true }) })
      .last()
      .getByRole('alert')
      .getByText(text)
      .waitFor();

  async function pick(label, text) {
    await field(label).fill(text);
    await page.getByRole('listbox').getByRole('option', { name: text }).first().click();
  }

  // Replaces the ID that the form has derived from the name.
  async function setId(id) {
    if (!(await field('ID').isVisible())) await page.getByText('Change ID').click();
    await field('ID').fill(id);
  }

  // Presses the button and waits for the page that follows.
  async function submit(name, path) {
    await press(name);
    await page.waitForURL(path, { waitUntil: 'commit' });
  }

  async function remove(path, noun, afterwards) {
    await goTo(page, `${path}/edit`);
    await press('Delete');
    await confirm(`Delete ${noun}`);
    await sees(page, afterwards);
  }

  return { field, press, confirm, errorAt, pick, setId, submit, remove };
}
