// SPDX-License-Identifier: Apache-2.0
// Prints the C table of api/http/console.h in two parts, so that a change to the manual does not compress the bundle again.
//
//   node embed.js bundle FOLDER    the start of the table, with the console's files
//   node embed.js manual ROOT      the rest
import { createHash } from 'node:crypto';
import { readFileSync, readdirSync } from 'node:fs';
import { extname } from 'node:path';
import { brotliCompressSync, constants, gzipSync } from 'node:zlib';
import { manual } from './manual/site.js';

const types = {
  '.css': 'text/css; charset=utf-8',
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.md': 'text/html; charset=utf-8', // rendered by manual/site.js
  '.png': 'image/png',
  '.svg': 'image/svg+xml',
  '.webmanifest': 'application/manifest+json',
};

const ESCAPES = Array.from({ length: 256 }, (_, byte) => '\\' + byte.toString(8));

function literal(bytes) {
  let text = '';
  for (const byte of bytes) text += ESCAPES[byte];
  return `"${text}", ${bytes.length}`;
}

function printRow(path, bytes, contents) {
  const type = path.startsWith('docs/examples/') && !path.endsWith('.md') ? 'text/plain; charset=utf-8' : types[extname(path)];
  if (!type) throw new Error(`${path} has no content type; add one to src/web/embed.js`);
  const tag = createHash('sha256').update(bytes).digest('hex').slice(0, 16);
  console.log(`{"/${path}", "${type}", "W/\\"${tag}\\"",\n${contents}},`);
}

function printBundle(folder) {
  const params = { [constants.BROTLI_PARAM_QUALITY]: process.env.WF_CONSOLE === 'small' ? 11 : 9 };
  console.log('#include "api/http/console.h"\nconst struct wf_console_file wf_console_files[] = {');
  for (const path of ['index.html', 'worker.js', ...readdirSync(`${folder}/assets`).sort().map((name) => `assets/${name}`)]) {
    const bytes = readFileSync(`${folder}/${path}`);
    printRow(path, bytes, `${literal(bytes)},\n${literal(brotliCompressSync(bytes, { params }))}`);
  }
}

function printManual(root) {
  for (const [path, bytes] of manual(root))
    printRow(`docs/${path}`, bytes, `NULL, ${bytes.length},\n${literal(gzipSync(bytes, { level: 9 }))}`);
  console.log('{0}};');
}

const [part, folder] = process.argv.slice(2);
(part === 'bundle' ? printBundle : printManual)(folder);
