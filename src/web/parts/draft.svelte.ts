// SPDX-License-Identifier: Apache-2.0
// What somebody is writing. This browser keeps it until it is sent.
import { showsPrivate } from '../api/store';
import { me } from '../shell/who.svelte';
import { keepDraft, recallDraft } from './storedDrafts';

export function draft<T extends object>(name: string, fresh: T) {
  const key = `draft ${me.name} ${name}`,
    untouched = JSON.stringify(fresh);
  const fields = $state({ ...fresh, ...recallDraft<Partial<T>>(key, {}) });
  $effect(() => keepDraft(key, JSON.stringify(fields) === untouched ? undefined : fields, showsPrivate()));
  const drop = () => {
    Object.assign(fields, fresh);
    keepDraft(key, undefined);
  };
  return { fields, drop };
}
