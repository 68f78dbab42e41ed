// SPDX-License-Identifier: Apache-2.0
// A link can open a resource's form with a proposed change filled in. Its parameter `propose` is a packed message, and
// `fields` lists the fields to take from it.
import { fromBinary, toBinary, type DescMessage, type Message } from '@bufbuild/protobuf';
import { base64Decode, base64Encode } from '@bufbuild/protobuf/wire';
import { flatten, type AnyField } from './fields';
import { getAt, type Values } from './values';

// `paths` are the API's names of the fields that change.
export const proposalParameters = (schema: DescMessage, message: Message, paths: string[]): Record<string, string> => ({
  propose: base64Encode(toBinary(schema, message), 'url'),
  fields: paths.join(),
});

// Returns the proposed values of the allowed fields. A damaged link opens the form unchanged.
export function readProposal(schema: DescMessage, allowed: string[]): Values | undefined {
  const parameters = new URLSearchParams(location.search),
    paths = parameters.get('fields')?.split(',') ?? [];
  const keys = schema.fields
    .filter(({ name, localName }) => paths.includes(name) && allowed.includes(localName))
    .map(({ localName }) => localName);
  if (!keys.length) return undefined;
  try {
    const message = fromBinary(schema, base64Decode(parameters.get('propose') ?? ''));
    return Object.fromEntries(keys.map((key) => [key, getAt(message, key)]));
  } catch {
    return undefined;
  }
}

// Unfolds the sections that have a changed field, and moves them to the top.
export function withChangesFirst(fields: AnyField[], changes: Values): AnyField[] {
  const changed = (field: AnyField): boolean => flatten([field]).some(({ key = '' }) => key in changes);
  return [
    ...fields.filter(changed).map((field) => (field.kind === 'section' ? { ...field, folded: false } : field)),
    ...fields.filter((field) => !changed(field)),
  ];
}
