<!-- The incident's events. Those that are ticked make the post-mortem's timeline. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { SvelteMap } from 'svelte/reactivity';
  import { PostmortemService, type Postmortem } from '$proto/postmortem_pb';
  import { client, explain, reasonOf } from '../../api/client';
  import { moment, timeOfDay, zoneName } from '../../api/time';
  import { Timeline, correctedAmong } from '../../api/timeline';
  import Line from '../../parts/Line.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { me, nameOf } from '../../shell/who.svelte';

  let { postmortem }: { postmortem: Postmortem } = $props();
  const incidentId = untrack(() => postmortem.incidentId), timeline = new Timeline(incidentId), service = client(PostmortemService);
  const events = $derived($timeline.events.filter(({ what }) => what.case !== 'postmortem' && what.case !== 'action'));
  const corrected = $derived(correctedAmong(events));
  // The server adds the start and acknowledgement of the incident's alerts.
  const alertLines = $derived(postmortem.timeline.filter(({ seq }) => !postmortem.timelineSeqs.includes(seq)));
  const rows = $derived([...alertLines, ...events.filter(({ seq }) => !alertLines.some((line) => line.seq === seq))]
    .sort((a, b) => moment(a.at) - moment(b.at)));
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

<section class="card">
  <header><h2>Timeline</h2><small class="end">{postmortem.timeline.length} selected · {zoneName(moment(postmortem.declaredAt))}</small></header>
  <Problem text={error} />
  {#if $timeline.cut}<p class="body"><button class="compact" onclick={() => timeline.earlier(1000)}>Show earlier events</button></p>{/if}
  <ul>
    {#each rows as row (row.seq)}
      <li class={{ corrected: corrected.has(row.seq) }}>
        <label>
          {#if 'what' in row}
            <input type="checkbox" disabled={!me.responds} data-row
              bind:checked={() => wishes.get(row.seq) ?? postmortem.timelineSeqs.includes(row.seq), (wanted) => pick(row.seq, wanted)}>
            <span><Line event={row} /></span>
          {:else}
            <input type="checkbox" checked disabled>
            <span><time>{timeOfDay(moment(row.at))}</time><bdi>{row.description}</bdi> <bdi class="dim">{nameOf(row.actor)}</bdi></span>
          {/if}
        </label>
      </li>
    {/each}
  </ul>
</section>

<style>
  li + li { border-top: 1px solid var(--line); }
  .corrected { text-decoration: line-through; }
  label { display: flex; gap: var(--s3); padding: .625rem var(--pad); cursor: pointer; }
  label:has(:checked) { background: var(--wash); }
  input { margin-top: .15em; }
  label > span { position: relative; min-width: 0; padding-left: 3.25rem; }
  label :global(time) { position: absolute; left: 0; color: var(--ink-2); }
</style>
