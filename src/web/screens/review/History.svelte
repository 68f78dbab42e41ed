<!-- The earlier texts of one version. Restoring a part saves its text again, so the text that it replaces stays too. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { PostmortemChange, PostmortemService, type PostmortemHistoryEntry } from '$proto/postmortem_pb';
  import { client, explain } from '../../api/client';
  import { local, moment } from '../../api/time';
  import Dialog from '../../parts/Dialog.svelte';
  import Markdown from '../../parts/Markdown.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { me, nameOf } from '../../shell/who.svelte';
  import type { Part } from './parts';
  import type { Texts } from './texts.svelte';

  interface Props {
    texts: Texts;
    parts: Part[];
    onclose: () => void;
  }
  const { texts, parts, onclose }: Props = $props();
  const service = client(PostmortemService);
  const incidentId = untrack(() => texts.latest().incidentId);
  let entries = $state.raw<PostmortemHistoryEntry[]>(),
    opened = $state.raw<PostmortemHistoryEntry>(),
    pageToken = $state(''),
    error = $state('');

  const partsIn = (entry: PostmortemHistoryEntry) =>
    parts.flatMap((part) => entry.parts.filter(({ field }) => field === part.path).map((saved) => ({ part, saved })));
  const caption = ({ change, author, at }: PostmortemHistoryEntry) =>
    `${change === PostmortemChange.UPDATED ? 'Saved' : 'Published'} by ${nameOf(author)}, ${local(moment(at))}`;
  const fail = (cause: unknown) => void (error = explain(cause));

  async function loadMore() {
    error = '';
    const page = await service.listPostmortemHistory({ incidentId, pageToken });
    entries = [...(entries ?? []), ...page.entries.filter((entry) => partsIn(entry).length)];
    pageToken = page.nextPageToken;
  }

  async function open(seq: bigint) {
    error = '';
    opened = (await service.getPostmortemHistoryEntry({ incidentId, seq })).entry;
  }

  function restore(part: Part, text: string) {
    texts.type(part, text);
    void texts.save(part);
    onclose();
  }

  $effect(() => untrack(() => void loadMore().catch(fail)));
</script>

<Dialog title="History" {onclose}>
  {#if opened}
    <div class="row">
      <b class="grow"><bdi>{caption(opened)}</bdi></b>
      <button type="button" class="compact" onclick={() => (opened = undefined)}>Back</button>
    </div>
    {#each partsIn(opened) as { part, saved } (part.field)}
      <section class="stack tight" aria-label={part.label}>
        <div class="row">
          <h3 class="grow">{part.label}</h3>
          {#if saved.text === texts.text(part)}<span class="dim">Same as now</span>
          {:else if texts.unsaved(part)}<span class="dim">To restore this, first save your changes</span>
          {:else if me.responds}
            <button type="button" class="compact" onclick={() => restore(part, saved.text)}>Restore</button>
          {/if}
        </div>
        <div class="boxed body"><Markdown text={saved.text} heading={4} /></div>
      </section>
    {/each}
  {:else if entries}
    {#if entries.length}
      <ul class="boxed list">
        {#each entries as entry (entry.seq)}
          <li>
            <div class="grow">
              <button type="button" class="link" onclick={() => open(entry.seq).catch(fail)}>
                <bdi>{caption(entry)}</bdi>
              </button>
              <p class="dim">
                {partsIn(entry)
                  .map(({ part, saved }) => `${part.label}: ${saved.characters.toLocaleString('en')} characters`)
                  .join(' · ')}
              </p>
            </div>
          </li>
        {/each}
      </ul>
    {:else if !pageToken}<p class="dim">Nothing has been saved yet.</p>{/if}
    {#if pageToken}<button type="button" onclick={() => loadMore().catch(fail)}>Show older versions</button>{/if}
  {/if}
  <Problem text={error} />
</Dialog>

<style>
  .link {
    text-align: start;
    white-space: normal;
  }
</style>
