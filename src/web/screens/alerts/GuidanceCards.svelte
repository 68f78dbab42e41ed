<!-- An alert's recent deploys and its runbook. -->
<script lang="ts">
  import type { ServiceChange } from '$proto/change_pb';
  import type { Runbook } from '$proto/runbook_pb';
  import Icon from '../../parts/Icon.svelte';
  import Markdown from '../../parts/Markdown.svelte';
  import List from '../deploys/List.svelte';

  const FIRST = 3;
  const { runbook, changed, open }: { runbook?: Runbook; changed: ServiceChange[]; open: boolean } = $props();
  let showsAll = $state(false);
</script>

{#if changed.length}
  <section class="card" aria-label="Recent deploys">
    <header><h2>Recent deploys</h2></header>
    <List changes={showsAll ? changed : changed.slice(0, FIRST)} alert="the alert" />
    {#if !showsAll && changed.length > FIRST}
      <footer><button class="link" onclick={() => (showsAll = true)}>Show all {changed.length}</button></footer>
    {/if}
  </section>
{/if}
{#if runbook}
  <details class="card fold" {open}>
    <summary>
      <Icon name="doc" />
      <h2 class="grow">
        Runbook{#if runbook.displayName}<small><bdi>{runbook.displayName}</bdi></small>{/if}
      </h2>
      <Icon name="down" />
    </summary>
    <div class="body"><Markdown text={runbook.body} /></div>
    <footer><a class="link" href="/runbooks/{runbook.name}?view">Open runbook</a></footer>
  </details>
{/if}
