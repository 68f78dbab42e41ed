// SPDX-License-Identifier: Apache-2.0
// Renders the runbooks, and the pages that they link to, for nodes to serve at /docs/.
import { readFileSync, readdirSync } from 'node:fs';
import { Marked } from 'marked';

const FOLDERS = ['runbooks', 'operate', 'guides', 'reference'];
const STYLE = 'docs/runbooks/manual.css';
const DUMP_SCRIPT = 'docs/examples/dump-pager.sh'; // the import screen offers it
const SHEETS = ['base', 'prose', 'manual'];

function render(path, markdown) {
  let title = '';
  const renderer = {
    heading({ tokens, depth, text }) {
      const html = this.parser.parseInline(tokens),
        id = text
          .toLowerCase()
          .replace(/[^\w\- ]/g, '')
          .replaceAll(' ', '-');
      title ||= html.replace(/<[^>]*>/g, '');
      return `<h${depth} id="${id}">${html}</h${depth}>\n`;
    },
    // Other pages are named by their path in the source tree.
    link({ href, tokens }) {
      const { protocol, pathname } = new URL(href, `file:///${path}`);
      if (protocol !== 'file:' || FOLDERS.some((folder) => pathname.startsWith(`/docs/${folder}/`))) return false;
      return `${this.parser.parseInline(tokens)} (<code>${pathname.slice(1)}</code>)`;
    },
    image: () => '',
  };
  const body = new Marked({ renderer }).parse(markdown);
  return `<!doctype html><html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width,initial-scale=1">
<title>${title} · Watchfire</title><link rel="stylesheet" href="/${STYLE}">
<nav><a class="link" href="/docs/runbooks/README.md">Watchfire runbooks</a></nav><main class="prose">${body}</main>`;
}

// Returns the files as [path, bytes]. root is the top of the source tree.
export function manual(root) {
  const paths = FOLDERS.flatMap((folder) =>
    readdirSync(`${root}/docs/${folder}`)
      .filter((name) => name.endsWith('.md'))
      .sort()
      .map((name) => `docs/${folder}/${name}`),
  );
  return [
    [DUMP_SCRIPT, readFileSync(`${root}/${DUMP_SCRIPT}`)],
    [STYLE, Buffer.concat(SHEETS.map((name) => readFileSync(new URL(`style/${name}.css`, import.meta.url))))],
    ...paths.map((path) => [path, Buffer.from(render(path, readFileSync(`${root}/${path}`, 'utf8')))]),
  ];
}
