// SPDX-License-Identifier: Apache-2.0
// write.js ROOT FOLDER: saves the manual as a static site. Run it with `src/web/build.sh --manual FOLDER`.
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { manual, staticName } from './site.js';

const [root, folder] = process.argv.slice(2);
for (const [path, bytes] of manual(root, staticName)) {
  mkdirSync(dirname(`${folder}/${path}`), { recursive: true });
  writeFileSync(`${folder}/${path}`, bytes);
}
