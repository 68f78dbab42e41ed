// SPDX-License-Identifier: Apache-2.0
// Copies, compares and serialises the value of a form: a message that may be incomplete while it is edited.
import { create, equals, type DescMessage, type Message } from '@bufbuild/protobuf';
import { base64Decode, base64Encode } from '@bufbuild/protobuf/wire';

export type Values = Record<string, unknown>;

// Wraps input that is sent to the server but never stored in a draft.
export class SecretValue {
  constructor(readonly value: string | Uint8Array) {}
}

// A path is like "layers.0.users".
export const join = (...parts: (string | number | undefined)[]) =>
  parts.filter((part) => part !== '' && part !== undefined).join('.');
export const getAt = (root: unknown, path: string) =>
  (path ? path.split('.') : []).reduce((at, key) => (at as Values | undefined)?.[key], root);

export function setAt(root: object, path: string, value: unknown) {
  const keys = path.split('.'),
    last = keys.pop()!;
  let at = root as Values;
  for (const key of keys) {
    if (!at[key] && value === undefined) return;
    at[key] ??= {};
    at = at[key] as Values;
  }
  at[last] = value;
}

// A deep copy without reactive proxies, with secrets unwrapped.
export function copy<T>(value: T): T {
  if (value instanceof SecretValue) return value.value as T;
  if (Array.isArray(value)) return value.map(copy) as T;
  if (!value || typeof value !== 'object' || value instanceof Uint8Array) return value;
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, copy(item)])) as T;
}

// Fills in defaults at every depth. Unlike create(), it keeps the fields that only a newer server knows.
export function toMessage(schema: DescMessage, value: object): Message {
  const init: Values = { ...value, $typeName: undefined };
  for (const { message, fieldKind, localName } of schema.fields) {
    const item = init[localName];
    if (!message || !item || fieldKind === 'map') continue;
    init[localName] = Array.isArray(item) ? item.map((one) => toMessage(message, one)) : toMessage(message, item);
  }
  return Object.assign(create(schema, init), init.$unknown ? { $unknown: init.$unknown } : {});
}

const SET_BY_SERVER = [
  'revision',
  'updatedAt',
  'condition',
  'lastUsedAt',
  'lastRejection',
  'scopeAdded',
  'author',
  'syncedMembers',
];

// The top-level fields and oneofs in which two messages differ.
export function differences(schema: DescMessage, a: Message, b: Message) {
  const only = (message: Message, key: string) => create(schema, { [key]: getAt(message, key) });
  return schema.members.filter(
    ({ localName: key }) => !SET_BY_SERVER.includes(key) && !equals(schema, only(a, key), only(b, key)),
  );
}

export const serialise = (value: unknown) =>
  JSON.stringify(value, (_, item) => {
    if (item instanceof SecretValue) return undefined;
    if (item instanceof Uint8Array) return { $bytes: base64Encode(item) };
    return typeof item === 'bigint' ? { $bigint: String(item) } : item;
  });

export const deserialise = (text: string): unknown =>
  JSON.parse(text, (_, item) => {
    if (item?.$bytes !== undefined) return base64Decode(item.$bytes);
    return item?.$bigint === undefined ? item : BigInt(item.$bigint);
  });
