<!-- The integrations and monitors of a service that is being retired, which send alerts whatever its stage is. -->
<script lang="ts">
  import { ConfigService } from '$proto/config_pb';
  import { nouns } from '$proto/kind_nouns';
  import type { ResourceKind } from '$proto/kind_paths';
  import { all, client } from '../../api/client';
  import { query } from '../../api/live';
  import { capitalise, count } from '../../api/words';
  import { kindPath } from '../../forms/resource';
  import Name from '../../parts/Name.svelte';
  import Problem from '../../parts/Problem.svelte';
  import Worst from '../../parts/Worst.svelte';

  interface Source {
    kind: ResourceKind | 'integration';
    name: string;
    title?: string;
  }
  const { service, pages }: { service: string; pages: boolean } = $props();
  const SHOWN = 10,
    KINDS = ['probe', 'heartbeat', 'vital', 'mailbox', 'hotline'];
  const read = (): Promise<Source[]> =>
    all(
      (pageToken) =>
        client(ConfigService).listDependents({ kind: 'service', name: service, pageToken, pageSize: 1000 }),
      ({ keys, dependents }) => [
        ...keys.map(({ id, name }): Source => ({ kind: 'integration', name: id, title: name || id })),
        ...dependents.filter(({ kind }) => KINDS.includes(kind)).map(({ kind, name }) => ({ kind, name }) as Source),
      ],
    );
  const answer = query(read, () => false);
  const sources = $derived($answer.data ?? []);
</script>

<Problem text={$answer.error} />
{#if sources.length}
  <Worst
    text="{count(sources.length, 'source keeps', 'sources keep')} {pages
      ? 'paging'
      : 'opening alerts'} until you delete {sources.length === 1 ? 'it' : 'them'}."
  />
  <ul class="stack tight" aria-label="Sources of alerts">
    {#each sources.slice(0, SHOWN) as { kind, name, title } (`${kind}/${name}`)}
      <li>
        {kind === 'integration' ? 'Integration' : capitalise(nouns[kind])}
        <a class="link" href={kindPath(kind, name)}>
          {#if title}<bdi>{title}</bdi>{:else}<Name {kind} id={name} />{/if}
        </a>
      </li>
    {/each}
    {#if sources.length > SHOWN}<li>And {sources.length - SHOWN} more.</li>{/if}
  </ul>
{/if}
