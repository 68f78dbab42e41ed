<!-- The timeline, newest first. It is cut into blocks, of which the browser lays out only those in sight. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { PendingPost, TimelineLine } from '$proto/incident_pb';
  import { link } from '../../api/link';
  import { confirmNote, outbox } from '../../api/outbox';
  import { isoDate, localDate, timeOfDay, zoneName } from '../../api/time';
  import { correctedAmong, happenedAt, type Timeline } from '../../api/timeline';
  import Segments from '../../parts/Segments.svelte';
  import { param } from '../../shell/router.svelte';
  import { me } from '../../shell/who.svelte';
  import Entry from './Entry.svelte';
  import { filters, passes, rowsOf, type Row } from './feed';

  interface Props {
    id: string;
    timeline: Timeline;
    lines: TimelineLine[];
    pending: PendingPost[];
    firstNew?: bigint;
  }
  interface Block {
    key: bigint;
    rows: Row[];
    newer?: Row;
  }
  const BLOCK = 41n,
    AT_ONCE = 5000;
  const { id, timeline, lines, pending, firstNew }: Props = $props();
  const filter = param('show', 'all');
  const corrected = $derived(correctedAmong($timeline.events));
  const rows = $derived.by(() => {
    const all = rowsOf($timeline, lines, pending),
      shown = filter.value;
    return shown === 'all' ? all : all.filter((row) => passes(row, shown));
  });
  let choosing = $state(false),
    redacting = $state<bigint>();

  // A block ends at a row whose number is a multiple of BLOCK, so a new row changes only its own block. A block
  // that has not changed stays the same object, and is not drawn again.
  let drawn: Record<string, Block> = {};
  const blocks = $derived.by(() => {
    const list: Block[] = [];
    for (let i = rows.length - 1, end = rows.length; i >= 0; i--) {
      if (i > 0 && (!rows[i].seq || rows[i].seq % BLOCK)) continue;
      const key = i > 0 ? rows[i].seq : 0n,
        some = rows.slice(i, end).reverse(),
        newer = rows.at(end),
        old = drawn[`${key}`];
      const same =
        old?.rows.length === some.length && old.rows.every((row, k) => row === some[k]) && old.newer === newer;
      list.push(same ? old : { key, rows: some, newer });
      end = i;
    }
    drawn = Object.fromEntries(list.map((block) => [block.key, block]));
    return list;
  });

  const dayOf = (row: Row) => isoDate(happenedAt(row));
  $effect(() => untrack(() => void (matchMedia('(min-width: 64rem)').matches && timeline.earlier(AT_ONCE))));
</script>

<div class="row">
  <Segments label="Timeline filter" choices={filters} bind:value={filter.value} />
  {#if rows.length}
    {const newest = $derived(happenedAt(rows.at(-1)!))}
    <small class="end wide">Newest first · {localDate(newest)}, {zoneName(newest)}</small>
  {/if}
</div>
<div id="timeline" tabindex="-1">
  {#each $outbox
    .filter(({ incidentId }) => incidentId === id)
    .reverse() as { requestId, text, at, refused, withoutQuorum, tabOnly } (requestId)}
    <div class={['notice', { fire: refused }]}>
      <p>
        <time class="dim">{timeOfDay(at)}</time> <bdi>{text}</bdi> · {#if refused}<b role="alert">
            Not sent. {refused}
          </b>{:else}sending{$link.state === 'no quorum' && !withoutQuorum ? ' when the quorum is back' : ''}{/if}
      </p>
      {#if refused}<button class="compact" onclick={() => outbox.remove(requestId)}>Discard</button>
      {:else if $link.state === 'no quorum' && !withoutQuorum && !tabOnly}<button
          class="compact"
          onclick={() => confirmNote(requestId)}
        >
          Post now, for people on this server
        </button>{/if}
    </div>
  {/each}
  {#each blocks as block (block.key)}
    <ol>
      {#each block.rows as row, i (row.seq || row)}
        {const newer = $derived(block.rows[i - 1] ?? block.newer)}
        {#if newer && dayOf(newer) !== dayOf(row)}
          <li class="rule dim">{localDate(happenedAt(row))}, {zoneName(happenedAt(row))}</li>
        {/if}
        <Entry {row} corrected={corrected.has(row.seq)}>
          {#if choosing && row.seq}<button class="compact" onclick={() => (redacting = row.seq)}>
              Redact event {row.seq}
            </button>{/if}
        </Entry>
        {#if row.seq === firstNew}<li class="rule you">New above</li>{/if}
      {/each}
    </ol>
  {:else}
    {#if $timeline.loaded}<p class="dim">Nothing of this kind yet.</p>{/if}
  {/each}
</div>
<div class="actions">
  {#if $timeline.cut}<button class="compact" onclick={() => timeline.earlier(AT_ONCE)}>Show earlier events</button>{/if}
  {#if me.admin && $timeline.loaded}
    <button class="compact plain" onclick={() => (choosing = !choosing)}>
      {choosing ? 'Done redacting' : 'Redact text'}
    </button>
  {/if}
</div>
{#if redacting}
  {#await import('../redaction/Redact.svelte') then { default: Redact }}
    <Redact seq={redacting} onclose={() => (redacting = undefined)} />
  {/await}
{/if}

<style>
  #timeline {
    outline: 0;
  }
  ol + ol ~ ol {
    content-visibility: auto;
    contain-intrinsic-block-size: auto 90rem;
  }
  .notice {
    margin-bottom: var(--s2);
  }
  .rule {
    display: flex;
    align-items: center;
    gap: var(--s3);
    padding: var(--s2) 0;
    font-size: var(--small);
    font-weight: 500;
  }
  .rule::after {
    content: '';
    flex: 1;
    border-top: 1px solid;
  }
  @media (max-width: 47.99rem) {
    .row > :global(.segments) {
      flex: 1;
    }
    #timeline {
      font-size: 0.9375rem;
    }
  }
</style>
