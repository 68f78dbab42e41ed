// SPDX-License-Identifier: Apache-2.0
// Has the server render Markdown. Texts that are requested together share one call, and results are cached.
import { IncidentService } from '$proto/incident_pb';
import { client } from './client';
import { showsPrivate } from './store';

type Policies = { createPolicy(name: string, rules: object): { createHTML(html: string): string } };
const policy = (window as { trustedTypes?: Policies }).trustedTypes?.createPolicy('markdown', {
  createHTML: (html: string) => html,
});

const BATCH_TEXTS = 200;
const BATCH_CHARACTERS = 100_000; // the server takes 320 KiB
const CACHE_SIZE = 2_000;

type Batch = { heading: number; texts: string[]; characters: number; html: Promise<string[]> };
let open: Batch | undefined;
const cache = new Map<string, Promise<string>>();

// False if rendering could change nothing but line breaks.
export const hasMarkup = (text: string) => /[*_`#[<|\\&@]|~~|:\/\/|www\.|^ *([-+>=]|\d+[.)])/m.test(text);

function startBatch(heading: number): Batch {
  const texts: string[] = [];
  const html = new Promise((resolve) => setTimeout(resolve)).then(async () => {
    if (open?.texts === texts) open = undefined;
    return (await client(IncidentService).renderMarkdown({ texts, topHeading: heading, read: { stale: true } })).html;
  });
  return { heading, texts, characters: 0, html };
}

function fetchHtml(text: string, heading: number): Promise<string> {
  const key = `${heading} ${text}`;
  const known = cache.get(key);
  if (known) return known;

  if (
    open?.heading !== heading ||
    open.texts.length === BATCH_TEXTS ||
    open.characters + text.length > BATCH_CHARACTERS
  )
    open = startBatch(heading);
  open.characters += text.length;
  const index = open.texts.push(text) - 1;
  const result = open.html.then((html) => html[index]);
  if (cache.size >= CACHE_SIZE) cache.clear();
  cache.set(key, result);
  result.catch(() => cache.delete(key));
  return result;
}

const ELEMENTS = /^(a|blockquote|br|code|del|em|h[1-6]|hr|li|ol|p|pre|strong|table|tbody|td|th|thead|tr|ul)$/;

// Parsed nodes never enter the page. They are copied, with only the elements and attributes of Markdown.
function copy(node: Node): Node | string {
  if (!(node instanceof Element) || !ELEMENTS.test(node.localName)) return node.textContent ?? '';
  const element = document.createElement(node.localName);
  for (const { name, value } of node.attributes)
    if (name === 'href' ? /^(https?|mailto):/i.test(value) : name === 'start' || name === 'align')
      element.setAttribute(name, value);
  element.append(...Array.from(node.childNodes, copy));
  return element;
}

// A random blank line. The server's cache is shared, and its speed must not confirm a guess of a private text.
const SALT = Array.from(crypto.getRandomValues(new Uint8Array(96)), (byte) => ' \t'[byte & 1]).join('') + '\n';

export async function render(text: string, heading: number) {
  const html = await fetchHtml(showsPrivate() ? SALT + text : text, heading);
  const parsed = new DOMParser().parseFromString(policy?.createHTML(html) ?? html, 'text/html');
  return Array.from(parsed.body.childNodes, copy);
}
