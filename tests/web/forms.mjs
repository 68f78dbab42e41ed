// SPDX-License-Identifier: Apache-2.0
// Steps for tests of the console's forms.
import { goTo, sees } from './harness.mjs';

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
