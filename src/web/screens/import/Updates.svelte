<!-- The resources that differ between the dump and the cluster. The admin chooses which follow the dump. -->
<script lang="ts">
  import { ImportStatus, type ImportedResource } from '$proto/config_pb';
  import { word } from '../../api/words';

  interface Props {
    resources: ImportedResource[];
    chosen: ImportedResource[];
    titleOf: (kind: string, name: string) => string;
    onchoose: (chosen: ImportedResource[]) => void;
  }
  const { resources, chosen, titleOf, onchoose }: Props = $props();
  const OFFERS: Record<number, [verb: string, reason: string]> = {
    [ImportStatus.NEW]: ['Add', 'New in your old pager.'],
    [ImportStatus.CHANGED_THERE]: ['Update', 'Changed in your old pager.'],
    [ImportStatus.CHANGED_HERE]: ['Overwrite', 'Changed here since the last import.'],
    [ImportStatus.DIFFERS]: ['Overwrite', 'It differs, and may have been changed here.'],
    [ImportStatus.REMOVED_HERE]: ['Restore', 'Removed here since the last import.'],
    [ImportStatus.REMOVED_THERE]: ['Delete', 'No longer in your old pager.'],
  };
  const offered = $derived(resources.filter(({ diff, recommended }) => diff || !recommended));
</script>

{#if offered.length}
  <ul class="boxed list" aria-label="Differences">
    {#each offered as item (item)}
      {const offer = $derived(OFFERS[item.status])}
      <li>
        <div class="grow">
          <label class="check">
            <input
              type="checkbox"
              bind:checked={
                () => chosen.includes(item),
                (on) => onchoose(on ? [...chosen, item] : chosen.filter((other) => other !== item))
              }
            />
            <b>
              {offer[0]}
              {item.kind === 'override' ? 'an override in' : word(item.kind)} <bdi>{titleOf(item.kind, item.name)}</bdi>
            </b>
          </label>
          <small class={{ warn: !item.recommended }}>
            {offer[1]}
            {item.kind === 'key' ? 'If another service still has this key, delete it there first.' : ''}
            {item.live ? 'The service is live.' : ''}
          </small>
          {#if item.diff}
            <details>
              <summary>Show the difference</summary>
              <small>Lines with − are here now, and lines with + are in the dump.</small>
              {#each item.diff.trimEnd().split('\n') as line, i (i)}
                <pre class={{ ok: line[0] === '+', warn: line[0] === '-' }} data-technical>{line}</pre>
              {/each}
            </details>
          {/if}
        </div>
      </li>
    {/each}
  </ul>
{/if}

<style>
  li summary {
    text-decoration: underline;
  }
  details {
    font-size: var(--small);
  }
  pre {
    margin: 0;
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
</style>
