<!-- Lists every match of a redaction or an erasure. The confirming button appears when the list is complete. -->
<script lang="ts">
  import type { MessageInitShape } from '@bufbuild/protobuf';
  import { onMount, type Snippet } from 'svelte';
  import { RedactionService, type PreviewRedactionRequestSchema, type RedactionMatch } from '$proto/redaction_pb';
  import { client, explain } from '../../api/client';
  import Dialog from '../../parts/Dialog.svelte';
  import Problem from '../../parts/Problem.svelte';

  interface Props {
    title: string;
    verb: string;
    request: MessageInitShape<typeof PreviewRedactionRequestSchema>;
    submit: () => Promise<unknown>;
    onclose: () => void;
    children: Snippet;
  }
  const { title, verb, request, submit, onclose, children }: Props = $props();
  const STEP = 100;
  let matches = $state.raw<RedactionMatch[]>([]);
  let shown = $state(STEP),
    complete = $state(false),
    error = $state('');
  let open = true;
  const kept = $derived(matches.filter((match) => match.kept));
  const rows = $derived([...kept, ...matches.filter((match) => !match.kept)].slice(0, shown));

  async function load() {
    const { redact, erase } = request;
    let pageToken = '';
    do {
      const page = await client(RedactionService).previewRedaction({ redact, erase, pageToken });
      matches = [...matches, ...page.matches];
      pageToken = page.nextPageToken;
    } while (pageToken && open);
    complete = true;
  }

  onMount(() => {
    load().catch((failure) => (error = explain(failure)));
    return () => (open = false);
  });
</script>

<Dialog {title} verb={complete ? verb : undefined} danger {submit} {onclose}>
  <Problem text={error} />
  {#if !error}
    <p role="status">
      {complete ? '' : 'Searching the history. '}Matches to change: <b>{matches.length - kept.length}</b>. Still in use:
      <b>{kept.length}</b>.
    </p>
  {/if}
  {#if rows.length}
    <!-- svelte-ignore a11y_no_noninteractive_tabindex (it scrolls) -->
    <ul class="boxed list" aria-label="Matches" data-technical tabindex="0">
      {#each rows as match (match)}
        <li>
          <small>
            <bdi>{match.place}</bdi>, {match.field.replaceAll('_', ' ')}{#if match.kept}: <b>
                stays, still in use
              </b>{/if}
          </small>
          {#if match.kept}
            <bdi>{match.before}</bdi>
          {:else}
            <del><bdi>{match.before}</bdi></del>
            <ins><bdi>{match.after || '(removed)'}</bdi></ins>
          {/if}
        </li>
      {/each}
      {#if matches.length > shown}
        <li><button type="button" class="compact" onclick={() => (shown += STEP)}>Show more</button></li>
      {/if}
    </ul>
  {/if}
  {#if complete}<div class="notice warn"><p><b>This cannot be undone.</b> {@render children()}</p></div>{/if}
</Dialog>

<style>
  ul {
    max-height: 45vh;
    overflow-y: auto;
  }
  ul > li {
    display: grid;
    gap: 0;
    overflow-wrap: anywhere;
  }
  ins {
    text-decoration: none;
  }
</style>
