<!-- On a phone the timeline is far below. This is its newest line, and the way there. -->
<script lang="ts">
  import type { Event } from '$proto/log_pb';
  import { outbox } from '../../api/outbox';
  import { lineOf, sentence } from '../../parts/line';
  import type { Unread } from './unread.svelte';

  let { id, events, unread }: { id: string; events: Event[]; unread: Unread } = $props();
  const count = $derived(unread.among(events).length);
  const last = $derived(events.at(-1));
  const waiting = $derived($outbox.findLast(({ incidentId }) => incidentId === id));

  function onclick(click: MouseEvent) {
    click.preventDefault();
    document.getElementById('timeline')?.focus({ preventScroll: true });
    document.getElementById(count ? 'new' : 'timeline')?.scrollIntoView(count > 0);
  }
</script>

<a class="latest" href="#timeline" {onclick}>
  {#if waiting}<b>{waiting.refused ? 'Not sent' : 'Sending'}</b>{:else if count}<b class="you">{count} new</b>{:else}<b>Latest</b>{/if}
  <span>{waiting?.text ?? (last && sentence(lineOf(last)))}</span>
</a>
