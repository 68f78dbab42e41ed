<!-- A service's deploys, and how to report them. -->
<script lang="ts">
  import { query } from '../../api/live';
  import Dialog from '../../parts/Dialog.svelte';
  import Empty from '../../parts/Empty.svelte';
  import Icon from '../../parts/Icon.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { offer } from '../../shell/actions.svelte';
  import { me } from '../../shell/who.svelte';
  import { publicBase } from '../integrations/integrations';
  import Snippet from '../monitoring/Snippet.svelte';
  import { deploys, isDeploy } from './deploys';
  import List from './List.svelte';

  const PAGE_MAX = 1000;
  const { service }: { service: string } = $props();
  let pageSize = $state(10),
    reporting = $state(false),
    summary = $state(''),
    url = $state('');
  const answer = query(() => deploys.listChanges({ service, pageSize }), isDeploy);

  function showMore() {
    pageSize = Math.min(pageSize * 5, PAGE_MAX);
    answer.reload();
  }
  async function submit() {
    await deploys.reportChange({ service, summary: summary.trim(), url: url.trim() });
    summary = url = '';
  }
  offer(() => [
    me.responds && { label: 'Report a change', cli: `change report ${service} SUMMARY`, run: () => (reporting = true) },
  ]);

  const base = publicBase();
  const snippet = $derived(`jq -n --arg key "$WATCHFIRE_ROUTING_KEY" --arg url "$PIPELINE_URL" \\
  --arg summary "$(git log -1 --format='%h: %s')" --arg author "$(git log -1 --format=%an)" \\
  '{routing_key: $key, payload: {summary: $summary, custom_details: {author: $author}}, links: [{href: $url}]}' |
  curl -sSf --retry 5 --retry-connrefused -H 'Content-Type: application/json' -d @- ${$base.data ?? location.origin}/v2/change/enqueue`);
</script>

<Problem text={$answer.error} />
<section class="card" aria-label="Deploys">
  <header>
    <h2>Deploys</h2>
    {#if me.responds}<button class="compact end" onclick={() => (reporting = true)}>
        <Icon name="plus" />Report a change
      </button>{/if}
  </header>
  {#if $answer.data?.changes.length}<List changes={$answer.data.changes} />
  {:else if $answer.data}
    <Empty
      of={$answer}
      title="No deploys reported"
      text="Reported deploys appear beside this service’s alerts and incidents. They page nobody."
    />
  {/if}
  {#if $answer.data?.nextPageToken && pageSize < PAGE_MAX}
    <footer><button class="compact" onclick={showMore}>Show older deploys</button></footer>
  {/if}
</section>
<details class="fold card">
  <summary>
    <h2 class="grow">Report deploys from CI</h2>
    <Icon name="down" />
  </summary>
  <div class="body stack tight">
    <p>
      Store a key of one of this service’s <a href="/services/{service}?view=overview">integrations</a> as a secret of your
      pipeline, and run this after each deploy.
    </p>
    <div data-technical><Snippet title="Shell" text={snippet} /></div>
  </div>
</details>

{#if reporting}
  <Dialog title="Report a change" verb="Report change" {submit} onclose={() => (reporting = false)}>
    <label class="field">
      <span>What changed</span>
      <input required dir="auto" placeholder="Turned on the new tax calculation" bind:value={summary} />
    </label>
    <label class="field"><span>Link</span><input type="url" bind:value={url} /></label>
  </Dialog>
{/if}
