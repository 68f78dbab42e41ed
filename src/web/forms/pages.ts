// SPDX-License-Identifier: Apache-2.0
// Searches a paged list, and fetches no more pages than the search needs.

export interface Page<T> {
  items: T[];
  next: string; // the next page's token; empty at the end
  searchable?: boolean; // the server applies the search
}

export type FetchPage<T> = (pageToken: string, search?: string) => Promise<Page<T>>;

export const PAGE_SIZE = 500;

// True if the text contains every word of the search.
export const matches = (text: string, search: string) =>
  search
    .toLowerCase()
    .split(/\s+/)
    .every((word) => text.toLowerCase().includes(word));

export class PageCache<T> {
  #pages = new Map<string, Page<T>>();

  constructor(private fetch: FetchPage<T>) {}

  async #page(token: string, search: string) {
    const key = `${token}\n${search}`,
      page = this.#pages.get(key) ?? (await this.fetch(token, search));
    this.#pages.set(key, page);
    return page;
  }

  // True if the list has several pages, and the server can search them.
  async searchesOnServer() {
    const { next, searchable } = await this.#page('', '');
    return !!next && !!searchable;
  }

  // Returns the first matches, whether there are more, and how many items were searched.
  // With a search, the server may leave out the items that do not match it.
  async find(
    wanted: (item: T) => boolean,
    limit: number,
    { order, search = '' }: { order?: (a: T, b: T) => number; search?: string } = {},
  ) {
    const found: T[] = [],
      sent = search && (await this.searchesOnServer()) ? search : '';
    let token = '',
      searched = 0;
    do {
      const page = await this.#page(token, sent);
      found.push(...page.items.filter(wanted));
      searched += page.items.length;
      token = page.next;
    } while (token && (order || found.length <= limit));
    return { items: (order ? found.sort(order) : found).slice(0, limit), more: found.length > limit, searched };
  }
}
