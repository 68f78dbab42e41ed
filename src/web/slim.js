// SPDX-License-Identifier: Apache-2.0
// Rewrites a copy of log.proto, which imports nearly the whole API and is part of the first load.
// What an event holds beyond incidents and alerts becomes bytes: the same on the wire, and enough to
// know what to read again. The descriptors of the rest come with the screens that call it.
import { readFileSync, writeFileSync } from 'node:fs';

const folder = process.argv[2], kept = ['alert', 'common', 'incident', 'status'];
let log = readFileSync(`${folder}/log.proto`, 'utf8');
for (const [line, file] of log.matchAll(/^import "watchfire\/v1\/(\w+)\.proto";\n/gm)) {
  if (kept.includes(file)) continue;
  log = log.replace(line, '');
  for (const [, kind, name] of readFileSync(`${folder}/${file}.proto`, 'utf8').matchAll(/^(message|enum) (\w+)/gm))
    log = log.replace(new RegExp(`\\b${name}(?= \\w+ = \\d+;)`, 'g'), kind === 'enum' ? 'int32' : 'bytes');
}
writeFileSync(`${folder}/log.proto`, log);
