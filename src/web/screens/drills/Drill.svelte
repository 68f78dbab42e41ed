<!-- A drill's report. -->
<script lang="ts">
  import type { Duration } from '@bufbuild/protobuf/wkt';
  import { DrillService } from '$proto/drill_pb';
  import { readActions } from '../../api/actions';
  import { client } from '../../api/client';
  import { query } from '../../api/live';
  import { duration, local, moment, span } from '../../api/time';
  import Dialog from '../../parts/Dialog.svelte';
  import PageHead from '../../parts/PageHead.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { resourceName } from '../../shell/names.svelte';
  import { nameOf } from '../../shell/who.svelte';

  const { name: incidentId }: { name: string } = $props();
  const drills = client(DrillService);
  const answer = query(
    async () => {
      const [{ drill }, actions] = await Promise.all([
        drills.getDrill({ incidentId }),
        readActions('incident', incidentId),
      ]);
      return { drill, actions };
    },
    (event) => event.incidentId === incidentId || event.what.case === 'pager',
  );
  const drill = $derived($answer.data?.drill);
  const took = (time?: Duration) => (time ? duration(span(time)) : drill?.endedAt ? 'Never' : 'Not yet');
  let stopping = $state(false);
</script>

<main class="page">
  <PageHead
    title={resourceName('incident', incidentId)}
    parent={['Drills', '/drills']}
    text={drill && `Started ${local(moment(drill.startedAt))} by ${nameOf(drill.director)}`}
  >
    {#if $answer.data?.actions.can('stop_drill')}<button onclick={() => (stopping = true)}>Stop drill</button>{/if}
    {#if drill}<a class="button go" href="/i/{drill.incidentId.replace('INC-', '')}">Open incident</a>{/if}
  </PageHead>
  <Problem text={$answer.error} />
  {#if drill}
    <section class="card">
      <header>
        <h2>Report</h2>
        <span class="badge {drill.endedAt ? 'dim' : 'warn'}">{drill.endedAt ? 'Ended' : 'Running'}</span>
      </header>
      <dl class="body facts">
        <dt>Participants</dt>
        <dd>{drill.participants.map(nameOf).join(', ')}</dd>
        <dt>Cues played</dt>
        <dd>{drill.played} of {drill.cues}, at {drill.speed}× speed</dd>
        <dt>Time to acknowledge</dt>
        <dd>{took(drill.toAcknowledge)}</dd>
        <dt>Time to a commander</dt>
        <dd>{took(drill.toCommander)}</dd>
        <dt>Time to a status post</dt>
        <dd>{took(drill.toStatusPost)}</dd>
        <dt>Sitreps</dt>
        <dd>{drill.sitreps} posted, {drill.missedSitreps} late or missed</dd>
        <dt>Handoffs</dt>
        <dd>{drill.handOffs}</dd>
        <dt>Prompts answered</dt>
        <dd>{drill.loopAnswers}</dd>
      </dl>
    </section>
  {/if}
</main>

{#if stopping}
  <Dialog
    title="Stop the drill?"
    verb="Stop drill"
    submit={() => drills.stopDrill({ incidentId })}
    onclose={() => (stopping = false)}
  >
    <p>The remaining cues are skipped and the incident is resolved. The report is kept.</p>
  </Dialog>
{/if}
