// SPDX-License-Identifier: Apache-2.0
// A link can open a resource's form with a proposed change filled in. Its parameter `propose` has the fields as JSON.
import { fromJson, toJson, type DescMessage, type JsonObject, type Message } from '@bufbuild/protobuf';
import { flatten, type AnyField } from './fields';
import { getAt, type Values } from './values';

// `paths` are the API's names of the fields that change.
export function proposalParameter(schema: DescMessage, message: Message, paths: string[]): string {
  const json = toJson(schema, message, { alwaysEmitImplicit: true }) as JsonObject;
  const keys = schema.fields.filter(({ name }) => paths.includes(name)).map(({ jsonName }) => jsonName);
  return JSON.stringify(Object.fromEntries(keys.map((key) => [key, json[key]])));
}

// Returns the proposed values of the allowed fields. A damaged link opens the form unchanged.
export function readProposal(schema: DescMessage, allowed: string[]): Values | undefined {
  try {
    const json = JSON.parse(new URLSearchParams(location.search).get('propose') ?? '{}') as JsonObject;
    const message = fromJson(schema, json),
      keys = allowed.filter((key) => key in json);
    return keys.length ? Object.fromEntries(keys.map((key) => [key, getAt(message, key)])) : undefined;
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
