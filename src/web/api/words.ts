// SPDX-License-Identifier: Apache-2.0
// Small things that sentences and files need.
import { AccessAction, AccessObject, type Event } from '$proto/log_pb';

// "1 alert", "2 alerts".
export const count = (n: number, one: string, many = `${one}s`) => `${n} ${n === 1 ? one : many}`;

// "Production" for the name PRODUCTION of an enum's value.
export const word = (name = '') => name.slice(0, 1) + name.slice(1).toLowerCase().replaceAll('_', ' ');

// The names in "a, b", and in a text with one on each line.
export const list = (text: string, between = ',') => text.split(between).map((name) => name.trim()).filter(Boolean);
export const lines = (text: string) => list(text, '\n');

// Keeps a name that is written from right to left from turning the sentence around it, where <bdi> cannot stand.
export const isolate = (text: string) => `\u2068${text}\u2069`;

// For query(): the events that change things of these kinds.
export const changes = (...kinds: string[]) => ({ what }: Event) =>
  what.case === 'config' && kinds.includes(what.value.thing.case ?? '');

// For query(): the events that may change a user or a role. Logins and new keys are frequent, and change neither.
export const changesRoles = ({ what }: Event) => what.case === 'access' &&
  !(what.value.action === AccessAction.CREATED && [AccessObject.SESSION, AccessObject.ROUTING_KEY].includes(what.value.object));

// Hands a text or bytes to the browser as a file.
export function download(name: string, type: string, content: BlobPart) {
  const href = URL.createObjectURL(new Blob([content], { type }));
  Object.assign(document.createElement('a'), { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
}

export { fromField, toField } from './time';

// The server's messages begin in lower case. A first word such as "fra-1" stays as it is.
export const capitalise = (text: string) => text.replace(/^[a-z]+ /, (first) => first[0].toUpperCase() + first.slice(1));
