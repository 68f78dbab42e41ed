<!-- The incident's events. Those that are ticked make the post-mortem's timeline. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { SvelteMap } from 'svelte/reactivity';
  import { PostmortemService, type Postmortem } from '$proto/postmortem_pb';
  import { client, explain, reasonOf } from '../../api/client';
  import { Timeline, correctedAmong } from '../../api/timeline';
  import Line from '../../parts/Line.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { me } from '../../shell/who.svelte';

  let { postmortem }: { postmortem: Postmortem } = $props();
  const incidentId = untrack(() => postmortem.incidentId), timeline = new Timeline(incidentId), service = client(PostmortemService);
  const events = $derived($timeline.events.filter(({ what }) => what.case !== 'postmortem' && what.case !== 'action'));
  const corrected = $derived(correctedAmong(events));
  const wishes = new SvelteMap<bigint, boolean>(); // ticks that the cluster has not shown yet
  let error = $state('');
  let work = Promise.resolve();

  $effect(() => untrack(() => timeline.earlier(800)));
  $effect(() => {
    for (const [seq, wanted] of wishes) if (postmortem.timelineSeqs.includes(seq) === wanted) wishes.delete(seq);
  });

  // The list is replaced as a whole, so it is read again if somebody else was faster.
  async function send(seq: bigint, wanted: boolean): Promise<void> {
    try {
      const { revision, timelineSeqs } = (await service.getPostmortem({ incidentId })).postmortem!;
      const picked = [...timelineSeqs.filter((other) => other !== seq), ...(wanted ? [seq] : [])];
      await service.updatePostmortem({ postmortem: { incidentId, revision, timelineSeqs: picked }, updateMask: { paths: ['timeline_seqs'] } });
    } catch (refusal) {
      if (reasonOf(refusal) === 'STALE_REVISION') return send(seq, wanted);
      wishes.delete(seq);
      error = explain(refusal);
    }
  }

  function pick(seq: bigint, wanted: boolean) {
    error = '';
    wishes.set(seq, wanted);
    work = work.then(() => send(seq, wanted));
  }
</script>

<section>
  <h2>Timeline <small>{postmortem.timelineSeqs.length ? `${postmortem.timelineSeqs.length} ticked` : 'Tick what tells the story'}; UTC</small></h2>
  <Problem text={error} />
  {#if $timeline.cut}<p class="more"><button class="link" onclick={() => timeline.earlier(1000)}>Show earlier events</button></p>{/if}
  <div class="log">
    <ul>
      {#each events as event (event.seq)}
        <li class={{ all: event.announcement, wrong: corrected.has(event.seq) }}>
          <label>
            <input type="checkbox" disabled={!me.responds} data-row
              bind:checked={() => wishes.get(event.seq) ?? postmortem.timelineSeqs.includes(event.seq), (wanted) => pick(event.seq, wanted)}>
            <span><Line {event} /></span>
          </label>
        </li>
      {/each}
    </ul>
  </div>
</section>

<style>
  .log { padding: 0; overflow: visible; }
  .log li { display: block; margin: 0; padding: 0; border-top: 1px solid var(--line); }
  label { display: flex; gap: var(--s3); padding: calc((var(--touch) - 1.5em) / 2) var(--s2); cursor: pointer; }
  label:has(:checked) { background: var(--wash); }
  input { flex: none; margin-top: .15em; }
  label > span { position: relative; min-width: 0; padding-left: 3.25rem; }
  label :global(time) { position: absolute; left: 0; margin: 0; }
  label :global(time + span) { margin-right: .25em; white-space: normal; }
</style>
