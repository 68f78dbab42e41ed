// SPDX-License-Identifier: Apache-2.0
// The address of the tab. A plain <a href> to a screen changes it without loading the console again.
import { screenAt } from './screens';

export const address = $state({ path: location.pathname, search: location.search });

function read() {
  address.path = location.pathname;
  address.search = location.search;
}

export function go(to: string, replace = false) {
  const before = location.pathname;
  history[replace ? 'replaceState' : 'pushState'](null, '', to);
  read();
  if (address.path !== before) scrollTo(0, 0);
}

addEventListener('popstate', read);
addEventListener('click', (click) => {
  const a = (click.target as Element).closest('a');
  if (!a || click.defaultPrevented || click.ctrlKey || click.metaKey || click.shiftKey || click.altKey) return;
  if (a.origin !== location.origin || a.target || a.hash || a.hasAttribute('download') || !screenAt(a.pathname)) return;
  click.preventDefault();
  go(a.href);
});
