// SPDX-License-Identifier: Apache-2.0
// Prints the console's bundle and the manual as the C table of api/http/console.h.
import { createHash } from 'node:crypto';
import { readFileSync, readdirSync } from 'node:fs';
import { extname } from 'node:path';
import { brotliCompressSync, gzipSync } from 'node:zlib';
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

function literal(bytes) {
  const text = Array.from(bytes, (byte) => '\\' + byte.toString(8)).join('');
  return `"${text}", ${bytes.length}`;
}

function printRow(path, bytes, contents) {
  const type = path.startsWith('docs/examples/') && !path.endsWith('.md') ? 'text/plain; charset=utf-8' : types[extname(path)];
  if (!type) throw new Error(`${path} has no content type; add one to src/web/embed.js`);
  const tag = createHash('sha256').update(bytes).digest('hex').slice(0, 16);
  console.log(`{"/${path}", "${type}", "W/\\"${tag}\\"",\n${contents}},`);
}

const folder = process.argv[2];
console.log('#include "api/http/console.h"\nconst struct wf_console_file wf_console_files[] = {');
for (const path of ['index.html', 'worker.js', ...readdirSync(`${folder}/assets`).sort().map((name) => `assets/${name}`)]) {
  const bytes = readFileSync(`${folder}/${path}`);
  printRow(path, bytes, `${literal(bytes)},\n${literal(brotliCompressSync(bytes))}`);
}
for (const [path, bytes] of manual(process.argv[3] ?? '../..'))
  printRow(`docs/${path}`, bytes, `NULL, ${bytes.length},\n${literal(gzipSync(bytes, { level: 9 }))}`);
console.log('{0}};');
