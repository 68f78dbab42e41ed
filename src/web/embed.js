// SPDX-License-Identifier: Apache-2.0
// Prints the files of a folder as the C table of api/http/console.h.
import { createHash } from 'node:crypto';
import { readFileSync, readdirSync } from 'node:fs';
import { extname } from 'node:path';
import { brotliCompressSync } from 'node:zlib';
import { manual } from './manual.js';

const types = {
  '.css': 'text/css; charset=utf-8',
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.md': 'text/html; charset=utf-8', // rendered by manual.js
  '.png': 'image/png',
  '.sh': 'text/plain; charset=utf-8',
  '.svg': 'image/svg+xml',
  '.webmanifest': 'application/manifest+json',
};

function literal(bytes) {
  const text = Array.from(bytes, (byte) => '\\' + byte.toString(8)).join('');
  return `"${text}", ${bytes.length}`;
}

const folder = process.argv[2];
console.log('#include "api/http/console.h"\nconst struct wf_console_file wf_console_files[] = {');
const bundle = ['index.html', 'worker.js', ...readdirSync(`${folder}/assets`).sort().map((name) => `assets/${name}`)];
const root = process.argv[3] ?? '../..';
for (const [path, bytes] of [...bundle.map((path) => [path, readFileSync(`${folder}/${path}`)]), ...manual(root)]) {
  const type = types[extname(path)];
  if (!type) throw new Error(`${path} has no content type; add one to src/web/embed.js`);
  const tag = createHash('sha256').update(bytes).digest('hex').slice(0, 16);
  console.log(`{"/${path}", "${type}", "W/\\"${tag}\\"",\n${literal(bytes)},\n${literal(brotliCompressSync(bytes))}},`);
}
console.log('{0}};');
