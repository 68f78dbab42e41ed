<!-- What a service depends on, and what depends on it. -->
<script lang="ts">
  import type { Service } from '$proto/service_pb';
  import { query } from '../../api/live';
  import { referencesTo } from '../../forms/dependents';
  import { linkTo, type Cell } from '../../forms/resource';
  import Problem from '../../parts/Problem.svelte';

  const { service, manages }: { service: Service; manages: boolean } = $props();
  const dependents = query(
    () => referencesTo('service', service.name),
    ({ what }) => what.case === 'config',
  );
</script>

{#snippet list(items: Cell[])}
  <ul class="list">
    {#each items as { text, note, href }, i (i)}<li>
        <a class="link grow" {href}>{text}</a><small>{note}</small>
      </li>{:else}<li class="dim">Nothing</li>{/each}
  </ul>
{/snippet}

<section class="card">
  <header>
    <div class="grow">
      <h2>Depends on</h2>
      <small>New alerts are suppressed while one of these services is paging.</small>
    </div>
    {#if manages}<a class="button compact" href="/services/{service.name}/edit">Edit</a>{/if}
  </header>
  {@render list(service.dependsOn.map((name) => linkTo('/services', name)))}
</section>
<Problem text={$dependents.error} />
{#if $dependents.data}<section class="card">
    <header><h2>Used by</h2></header>
    {@render list($dependents.data)}
  </section>{/if}
