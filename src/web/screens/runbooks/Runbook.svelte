<!-- One runbook with its history. ?revision= shows what a version changed, and offers to restore it. -->
<script lang="ts">
  import { all } from '../../api/client';
  import { query } from '../../api/live';
  import { changes } from '../../api/words';
  import { itemPath, titleOf } from '../../forms/resource';
  import Icon from '../../parts/Icon.svelte';
  import Markdown from '../../parts/Markdown.svelte';
  import Name from '../../parts/Name.svelte';
  import PageHead from '../../parts/PageHead.svelte';
  import Problem from '../../parts/Problem.svelte';
  import Segments from '../../parts/Segments.svelte';
  import TextChanges from '../../parts/TextChanges.svelte';
  import { Sending } from '../../parts/sending.svelte';
  import When from '../../parts/When.svelte';
  import { offer } from '../../shell/actions.svelte';
  import { go, param } from '../../shell/router.svelte';
  import { mayChange } from '../../shell/teams.svelte';
  import { services } from '../services/stages';
  import { runbooks, shownFor } from './runbooks';
  import { withoutFrontMatter } from './frontMatter';

  const { name }: { name: string } = $props();
  const answer = query(
    async () => {
      const [{ runbook }, versions] = await Promise.all([
        runbooks.getRunbook({ name }),
        all(
          (pageToken) => runbooks.listRunbookVersions({ name, pageToken }),
          (page) => page.versions,
        ),
      ]);
      return { runbook: runbook!, versions, service: (await services.getService({ name: runbook!.service })).service! };
    },
    changes('runbook', 'service'),
  );
  const revision = param('revision'),
    restoring = new Sending();
  const current = $derived($answer.data?.runbook);
  const versions = $derived($answer.data?.versions ?? []);
  const chosen = $derived(versions.findIndex(({ runbook }) => `${runbook!.revision}` === revision.value));
  const shown = $derived(chosen > 0 ? versions[chosen].runbook : current);
  const previous = $derived(versions.at(Math.max(chosen, 0) + 1)?.runbook);
  const manages = $derived(mayChange($answer.data?.service));
  const editor = $derived(`/runbooks/${encodeURIComponent(name)}/edit`);
  let view = $state('text');

  async function restore() {
    const { displayName, matchers, position, body } = shown!;
    await runbooks.updateRunbook({
      runbook: { name, displayName, matchers, position, body, revision: current!.revision },
      updateMask: { paths: ['display_name', 'matchers', 'position', 'body'] },
    });
    go(itemPath('/runbooks', name));
  }
  offer(() => [manages && { label: 'Edit runbook', key: 'e', cli: `runbook edit ${name}`, run: () => go(editor) }]);
</script>

<main class="page">
  <PageHead title={current ? titleOf(current) : 'Runbook'} parent={['Runbooks', '/runbooks']}>
    {#if current && manages}<a class={['button', { go: chosen <= 0 }]} href={editor}>Edit runbook</a>{/if}
  </PageHead>
  <Problem text={$answer.error || restoring.error} />
  {#if $answer.data && current && shown}
    {#if chosen > 0}
      <div class="notice warn">
        <Icon name="clock" />
        <p>This is an earlier version, from <When at={shown.updatedAt} />.</p>
        {#if manages}
          <button class="go compact" aria-disabled={restoring.busy} onclick={() => restoring.run(restore)}>
            Restore this version
          </button>
        {/if}
      </div>
    {/if}
    <div class="columns">
      <section class="card">
        <header>
          <h2 class="grow">Instructions</h2>
          {#if previous}<Segments label="View" choices={{ text: 'Text', changes: 'Changes' }} bind:value={view} />{/if}
        </header>
        {#if previous && view === 'changes'}
          <div class="body"><TextChanges before={previous.body} after={shown.body} /></div>
        {:else}<div class="body"><Markdown text={withoutFrontMatter(shown.body)} /></div>{/if}
      </section>
      <div class="stack">
        <dl class="card body facts">
          <dt>Service</dt>
          <dd><a href="/services/{current.service}?view=runbooks"><Name kind="service" id={current.service} /></a></dd>
          <dt>Shown for</dt>
          <dd data-technical>{shownFor(shown)}</dd>
          <dt>Link in a page</dt>
          <dd>
            {$answer.data.service.runbooksNeedLogin
              ? 'Asks for a login'
              : 'Shows it without a login, except in shared channels'}
          </dd>
        </dl>
        <section class="card" aria-label="History">
          <header><h2>History</h2></header>
          <ol class="list">
            {#each versions as { runbook, authorName }, i (runbook!.revision)}
              <li class={{ chosen: i === Math.max(chosen, 0) }}>
                <a
                  class="grow"
                  href="?view&revision={runbook!.revision}"
                  aria-current={i === Math.max(chosen, 0) ? 'true' : undefined}
                  data-row
                >
                  <b><When at={runbook!.updatedAt} /></b><small><bdi>{authorName}</bdi></small>
                </a>
                {#if i === 0}<span class="badge ok">Current</span>{/if}
              </li>
            {/each}
          </ol>
        </section>
      </div>
    </div>
  {/if}
</main>

<style>
  header :global(.segments) {
    min-width: 9rem;
  }
  .chosen {
    box-shadow: inset 3px 0 var(--you);
  }
</style>
