// SPDX-License-Identifier: Apache-2.0
// Finds what people should not have to read: resource IDs, shell commands and unrendered Markdown.
// A screen marks what shows an ID or a command on purpose with the attribute data-technical.
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';

const PATTERNS = {
  'a generated ID': /\b(?:key|ovr|con|tok|cal)-\d+\b/,
  'a shell command': /(?<![\w/.-])watchfired? (?!was\b|is\b|has\b)(?:[a-z]{2,}|--)[^\n]*/,
  Markdown: /^#{1,6} \S.*|\*\*\S[^\n]*?\*\*|\[[^\]\n]+\]\([^)\s]+\)|`[^`\n]+`|^```/m,
};
// Addresses contain IDs by design.
const ADDRESS = /\b[a-z]+:\/\/\S+|\S+@\S+/g;
const TECHNICAL = '[data-technical], .snippet, .copy, .secret, script, style, textarea';

// Returns a line for each problem. `ids` are of resources whose display name differs. Case matters, so that the ID
// "checkout" does not match the name "Checkout"; IDs that are no ordinary words, such as "checkout-api", are safest.
export function problemsIn(text, ids = []) {
  const prose = text.replace(ADDRESS, ' ');
  const rules = [
    ...Object.entries(PATTERNS),
    ...ids.map((id) => [`the ID ${id}`, new RegExp(`(?<![\\w#./=-])${id.replaceAll('.', '\\.')}(?![\\w-])`)]),
  ];
  return rules.flatMap(([what, pattern]) => {
    const found = pattern.exec(what === 'Markdown' ? text : prose);
    if (!found) return [];
    return `${what} in ${JSON.stringify(found.input.slice(Math.max(found.index - 40, 0), found.index + 80))}`;
  });
}

// The text that a page shows, with its title and the labels that a screen reader says.
export const shownText = (page) =>
  page.evaluate((technical) => {
    const hidden = [...document.querySelectorAll(technical)].map((element) => [element, element.style.display]);
    const labels = [...document.querySelectorAll('[aria-label], [title]')]
      .filter((element) => element.checkVisibility() && !element.closest(technical))
      .map((element) => `${element.ariaLabel ?? ''} ${element.getAttribute('title') ?? ''}`);
    for (const [element] of hidden) element.style.display = 'none';
    const text = document.body.innerText;
    for (const [element, display] of hidden) element.style.display = display;
    return [document.title, text, ...labels].join('\n');
  }, TECHNICAL);

// The same as problemsIn() for a page. Its names may arrive after its data, so a page with problems is read again.
export async function problemsOn(page, ids = []) {
  for (let tries = 1; ; tries++) {
    const problems = problemsIn(await shownText(page), ids);
    if (!problems.length || tries === 30) return problems;
    await sleep(100);
  }
}

// Fails on any problem in a page, or in a text such as an email's subject and text part.
export async function assertPlain(pageOrText, ids = [], what = '') {
  const isText = typeof pageOrText === 'string';
  const problems = isText ? problemsIn(pageOrText, ids) : await problemsOn(pageOrText, ids);
  assert.deepEqual(
    problems.map((problem) => `${what || (isText ? 'the text' : pageOrText.url())} has ${problem}`),
    [],
  );
}
