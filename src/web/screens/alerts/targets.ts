// SPDX-License-Identifier: Apache-2.0
// Limits a picker to the targets that the server would accept.
import { readTargets } from '../../api/actions';
import type { Option, Source } from '../../forms/sources';

export type Filter = (options: Option[], prefix?: string) => Option[];

// Keeps the options that the action accepts for at least one of these alerts.
export async function readFilter(action: string, ids: string[]): Promise<Filter> {
  const all = await Promise.all(ids.map((id) => readTargets('alert', id, action)));
  const answers = all.filter((answer) => answer.can(action));
  return (options, prefix = '') => {
    const valid = new Set(answers.flatMap((answer) => answer.targets(action, options, ({ name }) => prefix + name)));
    return answers.length ? options.filter((option) => valid.has(option)) : options;
  };
}

export const limited = (source: Source, filter: Promise<Filter>, prefix?: string): Source => ({
  ...source,
  async page(...request) {
    const [page, keep] = await Promise.all([source.page(...request), filter]);
    return { ...page, items: keep(page.items, prefix) };
  },
});
