// SPDX-License-Identifier: Apache-2.0
// Finds the components that show a dialog, so that dialogs.mjs can say which of them it has never reached.
// The built console has no file names, so a dialog is recognised by its title and its text.
import fs from 'node:fs';

const root = new URL('../../../src/web/', import.meta.url);
const DIALOG = /<(?:Dialog|FormDialog|Secret)\s/;
const WRAPPERS = ['parts/Secret.svelte', 'screens/people/FormDialog.svelte']; // their users are listed instead

// "Delete {name}?" becomes /^Delete .*\?$/.
function patternOf(template) {
  const parts = template.split(/\$?\{(?:[^{}]|\{[^{}]*\})*\}/);
  return /\w{3}/.test(parts.join('')) && new RegExp(`^${parts.map(RegExp.escape).join('.*')}$`);
}

function describe(file, source) {
  const titles = [...source.matchAll(/\stitle="([^"]*)"/g)];
  const computed = /\s(title=\{|\{title\})|title="\{\w+\} \{/.test(source)
    ? [...source.matchAll(/['`]([A-Z$][^'`\n]*)['`]/g)]
    : [];
  const patterns = [...titles, ...computed].map(([, template]) => patternOf(template)).filter(Boolean);
  const phrases = new Set(source.replace(/\s+/g, ' ').match(/[A-Z][a-z]+(?: [a-z]+)+/g));
  return { file, patterns, phrases: [...phrases] };
}

// `dialogs` have a title and a text. Each counts for one component at most. `named` are known to be reached.
export function compareWithSources(dialogs, named) {
  const components = fs
    .globSync('**/*.svelte', { cwd: root })
    .map((file) => [file, fs.readFileSync(new URL(file, root), 'utf8')])
    .filter(([file, source]) => DIALOG.test(source) && !WRAPPERS.includes(file))
    .map(([file, source]) => describe(file, source));
  const reached = new Set(named);
  for (const { title, text } of dialogs) {
    const score = ({ patterns, phrases }) =>
      phrases.filter((phrase) => text.includes(phrase)).join('').length + 30 * patterns.some((one) => one.test(title));
    const best = components.reduce((a, b) => (score(b) > score(a) ? b : a));
    if (score(best) >= 30) reached.add(best.file);
  }
  const files = components.map(({ file }) => file).sort();
  return { total: files.length, missed: files.filter((file) => !reached.has(file)) };
}
