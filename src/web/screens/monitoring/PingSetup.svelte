<!-- A heartbeat's ping URL and snippets. Integration keys are stored hashed, so only a new key can be filled in. -->
<script lang="ts">
  import type { Heartbeat } from '$proto/heartbeat_pb';
  import { ServiceService } from '$proto/service_pb';
  import { client } from '../../api/client';
  import { query } from '../../api/live';
  import { changes } from '../../api/words';
  import Copy from '../../parts/Copy.svelte';
  import Name from '../../parts/Name.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { Sending } from '../../parts/sending.svelte';
  import { publicBase } from '../integrations/integrations';
  import Snippet from './Snippet.svelte';
  import { mayManage } from './status';

  const { heartbeat }: { heartbeat: Heartbeat } = $props();
  const services = client(ServiceService),
    sending = new Sending();
  const service = query(
    async () => (await services.getService({ name: heartbeat.service })).service,
    changes('service'),
  );
  const base = publicBase();
  let key = $state('');
  const url = $derived(`${$base.data ?? location.origin}/ping/${key || 'YOUR_INTEGRATION_KEY'}/${heartbeat.name}`);
  const curl = $derived(`curl -fsS -m 10 --retry 5 --retry-connrefused -o /dev/null ${url}`);

  async function createKey() {
    key = (
      await services.createRoutingKey({ service: heartbeat.service, name: heartbeat.displayName || heartbeat.name })
    ).secret;
  }
</script>

<section class="card">
  <header>
    <h2 class="grow">Ping URL</h2>
    {#if !key && $service.data && mayManage($service.data)}
      <button type="button" class="go" onclick={() => sending.run(createKey)}>Create integration key</button>
    {/if}
  </header>
  <div class="body stack">
    <Problem text={sending.error} />
    <div class="copy"><code>{url}</code><Copy text={url} /></div>
    {#if key}<small class="warn" role="status">Copy the URL now. The key is shown only once.</small>
    {:else}<small>
        Use any integration key of the service <Name kind="service" id={heartbeat.service} />. The service's owner and
        admins can create a key.
      </small>{/if}
    <Snippet
      title={heartbeat.cron ? `Crontab (${heartbeat.timeZone || 'UTC'})` : 'Report the exit code'}
      text={`${heartbeat.cron} your-job; ${curl}/$?`.trim()}
    />
    <Snippet title="Also detect a job that hangs" text={`${curl}/start\nyour-job\n${curl}/$?`} />
    <small>
      An exit code other than 0 alerts immediately. After /start, the job must finish within the grace period or,
      without one, before its next run.
    </small>
  </div>
</section>
