// SPDX-License-Identifier: Apache-2.0
// Names an owned resource in the console's terms. Its stored description uses older ones.
import type { Grant } from '$proto/access_pb';
import { word } from '../../api/words';

export function describeGrant({ id, what }: Grant) {
  const [, kind, name] = /^(\w+)[-/](.*)/.exec(id) ?? ['', id, ''];
  switch (kind) {
    case 'con':
      return `Contact method: ${what.replace(/^\w{4,}/, (channel) => word(channel))}`;
    case 'key':
      return `${what.replace(/^\w+ key/, 'Integration key')} (${id})`;
    case 'role':
      return `${word(what)} role of ${name}`;
    case 'secret':
      return `Secret of the provider ${name}`;
    case 'oidc':
      return `Single sign-on at ${what}`;
    case 'tok':
    case 'cal':
    case 'email':
      return what.charAt(0).toUpperCase() + what.slice(1);
    default:
      return `${word(kind.toUpperCase())} ${name}`;
  }
}
