<!-- The duties and resources that an offboarding moves, or that undoing it gives back. -->
<script lang="ts">
  import type { Transfer } from '$proto/access_pb';
  import { nouns } from '$proto/kind_nouns';
  import type { ResourceKind } from '$proto/kind_paths';
  import { count } from '../../api/words';
  import { kindPaths } from '../../forms/resource';
  import { resourceName, type Kind } from '../../shell/names.svelte';
  import { nameOf } from '../../shell/who.svelte';

  // `none` is shown in place of an empty list.
  const { of, none = '' }: { of: Transfer[]; none?: string } = $props();

  // For the kinds of transfer that are not named after a kind of resource.
  const OWNED: Kind[] = ['service', 'schedule', ...(Object.keys(nouns) as Kind[])];
  const KINDS: Record<string, Kind[]> = {
    'provider secret': ['provider'],
    'removed subscription': ['stakeholder'],
    'removed membership': ['team'],
    'removed ownership': OWNED,
    ownership: OWNED,
  };
  const NAMELESS = ['override', 'token', 'calendar feed', 'time off', 'login email', 'display name'];

  function nameIn(transfer: string, item: string): string {
    if (transfer === 'integration key') return resourceName('integration', item.replace(/^(key-)?/, 'key-'));
    const kinds = KINDS[transfer] ?? (transfer in kindPaths ? [transfer as Kind] : []);
    return kinds.map((kind) => resourceName(kind, item)).find((shown) => shown !== item) ?? item;
  }

  const titleOf = ({ kind, count: total }: Transfer): string =>
    kind === 'policy'
      ? count(total, 'escalation policy', 'escalation policies')
      : kind === 'time off'
        ? `${count(total, 'period')} of time off`
        : count(total, nouns[kind as ResourceKind] ?? kind);
  const namesOf = ({ kind, count: total, names }: Transfer): string =>
    names.map((item) => nameIn(kind, item)).join(', ') +
    (total > names.length ? ` and ${total - names.length} more` : '');
</script>

<ul class="boxed list">
  {#each of as transfer (`${transfer.kind} ${transfer.to}`)}
    <li>
      <p class="grow">
        <b>{titleOf(transfer)}</b>
        {#if !NAMELESS.includes(transfer.kind)}<small>{namesOf(transfer)}</small>{/if}
      </p>
      {#if transfer.to}<span>to <b><bdi>{nameOf(transfer.to)}</bdi></b></span>{/if}
    </li>
  {:else}
    <li class="dim">{none}</li>
  {/each}
</ul>

<style>
  small {
    display: block;
  }
</style>
