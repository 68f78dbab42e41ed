<!-- The status site's groups to tick, or a field for names while there is no site. Load it lazily: it brings the site's API. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { SiteService } from '$proto/site_pb';
  import { client } from '../api/client';
  import { query } from '../api/live';
  import { changes, list } from '../api/words';

  interface Props {
    chosen: string[];
    fixed?: string[]; // those of the chosen that cannot be unticked
    onchange: (groups: string[]) => void;
  }
  let { chosen, fixed = [], onchange }: Props = $props();
  const sites = query(() => client(SiteService).listSites({}), changes('site'));
  const known = $derived($sites.data?.sites.at(0)?.groups ?? []);
  const atFirst = untrack(() => [...chosen]);
  const groups = $derived([...new Set([...known, ...atFirst, ...chosen])]);
  const toggle = (group: string) => onchange(groups.filter((one) => chosen.includes(one) !== (one === group)));
</script>

{#if known.length}
  <fieldset>
    <legend>Affected components</legend>
    {#each groups as group (group)}
      <label class="tick">
        <input type="checkbox" checked={chosen.includes(group)} disabled={fixed.includes(group) && known.includes(group)} onchange={() => toggle(group)}>
        <bdi>{group}</bdi>{#if !known.includes(group)}<small class="fire">not on the status page</small>{/if}
      </label>
    {/each}
  </fieldset>
{:else if $sites.data || $sites.error}
  <label class="names">Affected components (comma-separated)
    <input class="field" dir="auto" autocomplete="off" value={atFirst.join(', ')} oninput={({ currentTarget }) => onchange(list(currentTarget.value))}>
  </label>
{/if}

<style>
  fieldset { display: flex; flex-wrap: wrap; column-gap: var(--s5); min-width: 0; max-height: 30dvh; overflow: auto; margin-inline: calc(-1 * var(--s1)); padding: 0 var(--s1); border: 0; }
  legend, .names { display: block; padding: 0; color: var(--ink-2); font-size: var(--small); }
  .names input { display: block; width: 100%; margin-top: var(--s1); }
</style>
