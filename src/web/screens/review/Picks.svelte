<!-- The incident's events. Those that are ticked make the post-mortem's timeline. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { SvelteMap } from 'svelte/reactivity';
  import { IncidentRole } from '$proto/incident_pb';
  import { PostmortemService, type Postmortem } from '$proto/postmortem_pb';
  import { client, explain, reasonOf } from '../../api/client';
  import { isoDate, localDate, moment, timeOfDay, zoneName } from '../../api/time';
  import { Timeline, correctedAmong, happenedAt } from '../../api/timeline';
  import { lineOf } from '../../parts/line';
  import Markdown from '../../parts/Markdown.svelte';
  import Problem from '../../parts/Problem.svelte';
  import TimedNote from '../room/TimedNote.svelte';

  let { postmortem }: { postmortem: Postmortem } = $props();
  const incidentId = untrack(() => postmortem.incidentId),
    timeline = new Timeline(incidentId),
    service = client(PostmortemService);
  const events = $derived($timeline.events.filter(({ what }) => what.case !== 'postmortem' && what.case !== 'action'));
  const corrected = $derived(correctedAmong(events));
  // The server always adds the incident's alerts, with their responses and notes, and its responder requests.
  const alertLines = $derived(postmortem.timeline.filter(({ seq }) => !postmortem.timelineSeqs.includes(seq)));
  const rows = $derived(
    [...alertLines, ...events.filter(({ seq }) => !alertLines.some((line) => line.seq === seq))].sort(
      (a, b) => happenedAt(a) - happenedAt(b),
    ),
  );
  const wishes = new SvelteMap<bigint, boolean>(); // ticks that the cluster has not shown yet
  const milestones = $derived(
    events.filter(
      ({ seq, what, announcement }) =>
        !(wishes.get(seq) ?? postmortem.timelineSeqs.includes(seq)) &&
        (what.case === 'sitrep' ||
          (what.case === 'role' &&
            announcement &&
            what.value.from &&
            what.value.role?.role === IncidentRole.COMMANDER)),
    ),
  );
  let error = $state(''),
    noting = $state(false);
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
      await service.updatePostmortem({
        postmortem: { incidentId, revision, timelineSeqs: picked },
        updateMask: { paths: ['timeline_seqs'] },
      });
    } catch (refusal) {
      if (reasonOf(refusal) === 'STALE_REVISION') return send(seq, wanted);
      if (reasonOf(refusal) === 'NOTHING_TO_CHANGE') return; // somebody else has made the same change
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

<section class="card" aria-label="Timeline">
  <header>
    <h2>Timeline</h2>
    <small class="end">{postmortem.timeline.length} selected · {zoneName(moment(postmortem.declaredAt))}</small>
  </header>
  <Problem text={error} />
  <div class="body actions">
    <button class="compact" onclick={() => (noting = true)}>Add a missing event</button>
    {#if milestones.length}
      <button class="compact" onclick={() => milestones.forEach(({ seq }) => pick(seq, true))}>
        Select sitreps and handoffs
      </button>
    {/if}
  </div>
  {#if $timeline.cut}<p class="body">
      <button class="compact" onclick={() => timeline.earlier(1000)}>Show earlier events</button>
    </p>{/if}
  <ul>
    {#each rows as row, i (row.seq || row)}
      {#if i === 0 || isoDate(happenedAt(rows[i - 1])) !== isoDate(happenedAt(row))}
        <li class="day"><b>{localDate(happenedAt(row))}</b></li>
      {/if}
      <li class={{ corrected: corrected.has(row.seq) }}>
        {#if 'what' in row}
          {const { who, did, wrote, all } = $derived(lineOf(row))}
          <input
            id="pick-{row.seq}"
            type="checkbox"
            data-row
            bind:checked={
              () => wishes.get(row.seq) ?? postmortem.timelineSeqs.includes(row.seq), (wanted) => pick(row.seq, wanted)
            }
          />
          <time class="dim">{timeOfDay(happenedAt(row))}</time>
          <label for="pick-{row.seq}">
            {#if all}<bdi>{wrote}</bdi> <bdi class="dim">{did}</bdi>
            {:else}<bdi>{who}</bdi> <bdi class="dim">{did}</bdi>{#if wrote}<Markdown text={wrote} />{/if}{/if}
          </label>
        {:else}
          <input id="line-{i}" type="checkbox" checked disabled />
          <time class="dim">{timeOfDay(moment(row.at))}</time>
          <label for="line-{i}">
            {#if row.note}<bdi>{row.actorName}</bdi> <span class="dim">added a note to {row.alertId}</span><Markdown
                text={row.note}
              />
            {:else}<bdi>{row.description}</bdi>
              {#if row.actorName}<span class="dim">· <bdi>{row.actorName}</bdi></span>{/if}{/if}
          </label>
        {/if}
      </li>
    {/each}
  </ul>
</section>
{#if noting}<TimedNote {incidentId} around={moment(postmortem.declaredAt)} onclose={() => (noting = false)} />{/if}

<style>
  li {
    display: grid;
    grid-template-columns: auto auto minmax(0, 1fr);
    gap: var(--s3);
    padding: 0.625rem var(--pad);
  }
  .day {
    display: block;
  }
  li + li {
    border-top: 1px solid var(--line);
  }
  li:has(:checked) {
    background: var(--wash);
  }
  .corrected {
    text-decoration: line-through;
  }
  input {
    margin-top: 0.15em;
  }
  input:enabled ~ label {
    cursor: pointer;
  }
</style>
