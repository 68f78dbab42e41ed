<!-- On a phone the timeline is far below. This is its newest line, and the way there. -->
<script lang="ts">
  import type { Event } from '$proto/log_pb';
  import { lineOf, sentence } from '../../parts/line';
  import type { Unread } from './unread.svelte';

  let { events, unread }: { events: Event[]; unread: Unread } = $props();
  const count = $derived(unread.among(events).length);
  const last = $derived(events.at(-1));

  function onclick(click: MouseEvent) {
    click.preventDefault();
    document.getElementById('timeline')?.focus({ preventScroll: true });
    document.getElementById(count ? 'new' : 'timeline')?.scrollIntoView(count > 0);
  }
</script>

<a class="latest" href="#timeline" {onclick}>
  {#if count}<b class="you">{count} new</b>{:else}<b>Latest</b>{/if} <span><bdi>{last && sentence(lineOf(last))}</bdi></span>
</a>
