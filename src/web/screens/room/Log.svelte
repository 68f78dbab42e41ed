<!-- The timeline. It stands in blocks, of which the browser lays out only those in sight. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { Event } from '$proto/log_pb';
  import { forget, outbox } from '../../api/outbox';
  import { isoDate, moment, timeOfDay, localDate, zoneName } from '../../api/time';
  import { correctedAmong, type Timeline } from '../../api/timeline';
  import { lineOf, sentence } from '../../parts/line';
  import Line from '../../parts/Line.svelte';
  import { me, nameOf } from '../../shell/who.svelte';
  import type { Unread } from './unread.svelte';

  const BLOCK = 40, AT_ONCE = 5000;
  let { id, timeline, unread }: { id: string; timeline: Timeline; unread: Unread } = $props();
  const events = $derived($timeline.events);
  const firstNew = $derived(unread.among(events).at(0)?.seq);
  const corrected = $derived(correctedAmong(events));
  let choosing = $state(false), redacting = $state<bigint>();

  // Blocks are counted from one event, and one that has not changed stays the same object: it is not drawn again.
  interface Block { number: number; events: Event[]; before?: Event }
  let anchor: bigint | undefined, drawn = new Map<number, Block>();
  const blocks = $derived.by(() => {
    anchor ??= events.at(0)?.seq;
    const zero = events.findIndex(({ seq }) => seq === anchor), list: Block[] = [];
    for (let number = Math.floor(-zero / BLOCK); zero >= 0 && zero + number * BLOCK < events.length; number++) {
      const from = Math.max(0, zero + number * BLOCK), some = events.slice(from, zero + (number + 1) * BLOCK), old = drawn.get(number);
      const same = old?.events.length === some.length && old.events.every((event, i) => event === some[i]) && old.before === events[from - 1];
      list.push(same ? old : { number, events: some, before: events[from - 1] });
    }
    drawn = new Map(list.map((block) => [block.number, block]));
    return list;
  });

  const dayOf = (event: Event) => isoDate(moment(event.at));
  const reach = () => $timeline.loaded && events.length && untrack(() => unread.reach(events.at(-1)!.seq));
  $effect(() => void reach());
  $effect(() => untrack(() => void (matchMedia('(min-width: 64rem)').matches && timeline.earlier(AT_ONCE))));
</script>

<svelte:document onvisibilitychange={reach} />

<!-- svelte-ignore a11y_no_noninteractive_tabindex (it scrolls) -->
<section class="log" id="timeline" tabindex="0" aria-label="Timeline, times in {zoneName()}">
  <div>
    {#if $timeline.cut}<p class="more"><button class="link" onclick={() => timeline.earlier(AT_ONCE)}>Show earlier events</button></p>{/if}
    {#each blocks as block (block.number)}
      <ol>
        {#each block.events as event, i (event.seq)}
          {const before = $derived(block.events[i - 1] ?? block.before)}
          {#if !before || dayOf(before) !== dayOf(event)}<li class="day">{localDate(moment(event.at))}, {zoneName()}</li>{/if}
          {#if event.seq === firstNew}<li class="new" id="new">New</li>{/if}
          <li class={{ all: event.announcement, wrong: corrected.has(event.seq) }}><Line {event} /></li>
          {#if choosing}<li class="choose"><button class="compact" onclick={() => (redacting = event.seq)}>Redact event {event.seq}</button></li>{/if}
        {/each}
      </ol>
    {/each}
    <ul>
      {#each $outbox.filter(({ incidentId }) => incidentId === id) as { requestId, at, text, refused } (requestId)}
        <li class="dim">
          <time>{timeOfDay(at)}</time><span><bdi>{nameOf(me.name)}</bdi></span>
          <span><bdi>{text}</bdi> · {#if refused}<b role="alert">Not sent. {refused}</b> <button class="link" onclick={() => forget(requestId)}>Discard</button>{:else}sending{/if}</span>
        </li>
      {/each}
    </ul>
    {#if me.admin && $timeline.loaded}
      <p class="more"><button class="link" onclick={() => (choosing = !choosing)}>{choosing ? 'Done redacting' : 'Redact text'}</button></p>
    {/if}
  </div>
</section>
<p class="off" aria-live="polite">{events.length ? sentence(lineOf(events.at(-1)!)) : ''}</p>
{#if redacting}
  {#await import('../redaction/Redact.svelte') then { default: Redact }}<Redact seq={redacting} onclose={() => (redacting = undefined)} />{/await}
{/if}

<style>
  .choose button { grid-column: 3; justify-self: start; }
</style>
