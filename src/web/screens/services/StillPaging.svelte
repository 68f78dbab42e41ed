<!-- The monitors of a service that is being retired, which page whatever its stage is. -->
<script lang="ts">
  import { ConfigService, type Dependent } from '$proto/config_pb';
  import { nouns } from '$proto/kind_nouns';
  import type { ResourceKind } from '$proto/kind_paths';
  import { all, client, explain } from '../../api/client';
  import { word } from '../../api/words';
  import { kindPath } from '../../forms/resource';
  import Name from '../../parts/Name.svelte';
  import Problem from '../../parts/Problem.svelte';

  const { service }: { service: string } = $props();
  const SHOWN = 10,
    SOURCES = ['probe', 'heartbeat', 'vital', 'mailbox', 'hotline'];
  const read = (name: string): Promise<Dependent[]> =>
    all(
      (pageToken) => client(ConfigService).listDependents({ kind: 'service', name, pageToken, pageSize: 1000 }),
      ({ dependents }) => dependents.filter(({ kind }) => SOURCES.includes(kind)),
    );
</script>

{#await read(service) then sources}
  {#if sources.length}
    <div class="notice warn">
      <div class="stack tight grow">
        <p><b>These keep paging until you delete them:</b></p>
        {#each sources.slice(0, SHOWN) as { kind, name } (`${kind}/${name}`)}
          {const of = $derived(kind as ResourceKind)}
          <p>
            {word(nouns[of].toUpperCase())} <a class="link" href={kindPath(of, name)}><Name kind={of} id={name} /></a>
          </p>
        {/each}
        {#if sources.length > SHOWN}<p>And {sources.length - SHOWN} more.</p>{/if}
      </div>
    </div>
  {/if}
{:catch error}<Problem text={explain(error)} />{/await}
