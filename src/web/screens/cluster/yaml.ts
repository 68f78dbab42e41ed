// SPDX-License-Identifier: Apache-2.0
// Policies and routes as `watchfire export` writes them (config/code/setup_write.c). A test compares the two.
import { isFieldSet, type DescField, type DescMessage, type Message } from '@bufbuild/protobuf';
import type { Duration } from '@bufbuild/protobuf/wkt';

const COLUMNS = 72;
const setByCluster = ['revision', 'updated_at'];

export function scalar(value: unknown) {
  if (typeof value === 'object') {
    const { seconds, nanos } = value as Duration, s = Number(seconds) + nanos / 1e9;
    const [size, unit] = ([[86400, 'd'], [3600, 'h'], [60, 'm']] as const).find(([size]) => s > 0 && s % size === 0) ?? [1, 's'];
    return `${s / size}${unit}`;
  }
  if (typeof value !== 'string') return String(value);
  const plain = /^[a-z][\w./ -]*$/i.test(value) && !/ $|^(true|false|null|yes|no|on|off|y|n)$/i.test(value);
  return plain ? value : JSON.stringify(value);
}

function field(f: DescField, value: unknown, indent: string) {
  const head = `${indent}${f.name}:`;
  if (!Array.isArray(value)) return `${head} ${scalar(value)}\n`;
  if (f.message) return `${head}\n${value.map((m) => item(f.message!, m, `${indent}  `)).join('')}`;
  const line = `${head} [${value.map(scalar).join(', ')}]\n`;
  return line.length - 1 <= COLUMNS ? line : `${head}\n${value.map((v) => `${indent}  - ${scalar(v)}\n`).join('')}`;
}

function item(type: DescMessage, m: Message, indent: string): string {
  const fields = type.fields.filter((f) => isFieldSet(m, f) && !setByCluster.includes(f.name)).sort((a, b) => a.number - b.number);
  const text = fields.map((f) => field(f, (m as Record<string, unknown>)[f.localName], `${indent}  `)).join('');
  return `${indent}- ${text.trimStart() || '{}\n'}`;
}

export const section = (name: string, type: DescMessage, things: Message[]) =>
  things.length ? `${name}:\n${things.map((m) => item(type, m, '  ')).join('\n')}` : `${name}: []\n`;
