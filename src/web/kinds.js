// SPDX-License-Identifier: Apache-2.0
// Writes the console's lists of resource kinds from src/proto/kinds.h. Each list is a module of its own, because only the
// paths are part of the first load. Fails if a kind has no screen. Also lists the methods of src/proto/previewable.c,
// and the defaults of src/proto/field_table.inc.
//
//   node kinds.js SOURCES PROTOS OUT
import { readFileSync, readdirSync, writeFileSync } from 'node:fs';

const [sources, protos, out] = process.argv.slice(2);
const readAll = (folder) => readdirSync(folder).map((file) => [file, readFileSync(`${folder}/${file}`, 'utf8')]);
const [routes, services] = [readAll(`${sources}/routes`), readAll(protos)];
const table = readFileSync(`${sources}/../proto/kinds.h`, 'utf8');
const kinds = [...table.matchAll(/^ +X\((\w+), (\w+), (\w+),[^"]*("[^"]+"),[^"]*("[^"]+")/gm)].map(
  ([, type, plural, kind, noun, path]) => {
    const [file] = services.find(([, text]) => text.includes(`rpc List${plural}(`)) ?? [];
    if (!file || !routes.some(([, text]) => new RegExp(`\\bpaths\\.${kind}\\b`).test(text)))
      throw new Error(`the kind ${kind} needs a screen that calls list${plural}, and paths.${kind} in src/web/routes`);
    const load = `import { ${type}Service } from './${file.replace('.proto', '_pb')}';\n`;
    return { type, kind, noun, path, load, list: `${type}Service.method.list${plural}` };
  },
);
const object = (name, column) => `export const ${name} = {${kinds.map((row) => `${row.kind}: ${row[column]}`)}};\n`;
const previewRows = readFileSync(`${sources}/../proto/previewable.c`, 'utf8');
const previewable = [
  ...kinds.flatMap(({ type }) => ['Create', 'Update', 'Delete'].map((verb) => `${type}Service/${verb}${type}`)),
  ...[...previewRows.matchAll(/^ +ROW\((\w+), (\w+),/gm)].map(([, service, method]) => `${service}Service/${method}`),
];
const fieldRows = readFileSync(`${sources}/../proto/field_table.inc`, 'utf8');
const defaults = Object.groupBy(fieldRows.matchAll(/\{"(\w+)", "(\w+)",[^}]*\.initial = "(\w+)"/g), ([, type]) => type);
const property = ([, , field, value]) =>
  `${field.replace(/_(.)/g, (_, letter) => letter.toUpperCase())}: ${value.replace(/^(\d+)s$/, '{seconds: $1n}')}`;
const defaultRows = Object.entries(defaults).map(([type, rows]) => `${type}: {${rows.map(property)}}`);

writeFileSync(`${out}/defaults.ts`, `export const defaults = {${defaultRows}};\n`);
writeFileSync(`${out}/previewable.ts`, `export const previewable = ${JSON.stringify(previewable)};\n`);
writeFileSync(`${out}/kind_paths.ts`, `${object('paths', 'path')}export type ResourceKind = keyof typeof paths;\n`);
writeFileSync(`${out}/kind_nouns.ts`, object('nouns', 'noun'));
writeFileSync(`${out}/kind_lists.ts`, kinds.map(({ load }) => load).join('') + object('listMethods', 'list'));
