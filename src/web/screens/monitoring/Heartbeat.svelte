<!-- One heartbeat: its status, and how a job pings it. -->
<script lang="ts">
  import { HeartbeatService } from '$proto/heartbeat_pb';
  import { client } from '../../api/client';
  import { query } from '../../api/live';
  import { MINUTE } from '../../api/time';
  import { changes } from '../../api/words';
  import Name from '../../parts/Name.svelte';
  import When from '../../parts/When.svelte';
  import { ownerOf } from '../../shell/teams.svelte';
  import Unrepeated from '../outage/Unrepeated.svelte';
  import Badge from './Badge.svelte';
  import Head from './Head.svelte';
  import PingSetup from './PingSetup.svelte';
  import { heartbeatStatus, interval, lastPing, schedule } from './status';

  const { name }: { name: string } = $props();
  const heartbeats = client(HeartbeatService);
  const answer = query(() => heartbeats.getHeartbeat({ name }), changes('heartbeat'), 3000); // pings are not events
  const heartbeat = $derived($answer.data?.heartbeat);
  const setPaused = (paused: boolean) =>
    heartbeats.updateHeartbeat({ heartbeat: { name, paused }, updateMask: { paths: ['paused'] } });
</script>

<main class="page">
  <Head {name} item={heartbeat} path="/heartbeats" {setPaused} error={$answer.error} />
  {#if heartbeat}
    <section class="card" aria-label="Status">
      <dl class="body stats">
        <div>
          <dt>Status</dt>
          <dd><Badge {...heartbeatStatus(heartbeat)} /></dd>
        </div>
        <div>
          <dt>Last ping</dt>
          <dd>{lastPing(heartbeat)}</dd>
        </div>
        {#if heartbeat.condition?.startedAt}<div>
            <dt>Started</dt>
            <dd><When at={heartbeat.condition.startedAt} /></dd>
          </div>{/if}
        {#if heartbeat.condition?.dueAt}<div>
            <dt>Next ping due by</dt>
            <dd><When at={heartbeat.condition.dueAt} /></dd>
          </div>{/if}
        <div>
          <dt>Schedule</dt>
          <dd>{schedule(heartbeat)}</dd>
        </div>
        <div>
          <dt>Grace period</dt>
          <dd>{interval(heartbeat.grace, MINUTE)}</dd>
        </div>
        <div>
          <dt>Service</dt>
          <dd>
            <a class="link" href="/services/{heartbeat.service}"><Name kind="service" id={heartbeat.service} /></a>
          </dd>
        </div>
        <div>
          <dt>Owner</dt>
          <dd><bdi>{ownerOf(heartbeat) || 'None'}</bdi></dd>
        </div>
      </dl>
    </section>
    {#if heartbeat.condition?.silentSource?.unrepeatedAlertIds.length}
      <div class="card body"><Unrepeated source={heartbeat.condition.silentSource} onchange={answer.reload} /></div>
    {/if}
    {#key heartbeat.service}<PingSetup {heartbeat} />{/key}
  {/if}
</main>

<style>
  dd {
    overflow-wrap: anywhere;
  }
</style>
