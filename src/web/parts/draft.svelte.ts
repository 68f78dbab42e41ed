// SPDX-License-Identifier: Apache-2.0
// What somebody is writing. This browser keeps it until it is sent.
import { keep, recall, showsPrivate } from '../api/store';
import { me } from '../shell/who.svelte';

export function draft<T extends object>(name: string, fresh: T) {
  const key = `draft ${me.name} ${name}`, untouched = JSON.stringify(fresh);
  const fields = $state({ ...fresh, ...recall<Partial<T>>(key, {}) });
  $effect(() => keep(key, JSON.stringify(fields) === untouched ? undefined : fields, showsPrivate()));
  const drop = () => {
    Object.assign(fields, fresh);
    keep(key, undefined);
  };
  return { fields, drop };
}
