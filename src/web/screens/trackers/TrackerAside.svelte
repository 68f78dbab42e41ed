<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- The status of a saved issue tracker, and its test button. -->
<script lang="ts">
  import { TrackerService, type Tracker } from '$proto/tracker_pb';
  import { client } from '../../api/client';
  import { query } from '../../api/live';
  import { changes } from '../../api/words';
  import type { Form } from '../../forms/form.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { Sending } from '../../parts/sending.svelte';
  import Steady from '../../parts/Steady.svelte';
  import { me } from '../../shell/who.svelte';
  import { trackerStatus } from './status';

  const { form }: { form: Form<Tracker> } = $props();
  const api = client(TrackerService),
    name = $derived(form.base.name);
  const saved = query(
    async () => (form.creating ? undefined : (await api.getTracker({ name })).tracker),
    changes('tracker'),
    2000,
  );
  const sending = new Sending();
  const status = $derived($saved.data?.condition);
  const testing = $derived(sending.busy || !!status?.pendingTests);
  const test = () => testing || sending.run(() => api.testTracker({ name }).then(saved.reload));
</script>

{#if $saved.data && status}
  {const { text, tone, note } = $derived(trackerStatus($saved.data))}
  <section class="card">
    <header>
      <h2 class="grow">Connection</h2>
      <span class="badge {tone}">{text}</span>
    </header>
    <div class="body stack">
      {#if note}<p><bdi>{note}</bdi></p>{/if}
      {#if status.renamedTo}<p>The repository is now {status.renamedTo}. Tickets open there.</p>{/if}
      {#if status.pending}<p>Tickets waiting to be opened or changed: {status.pending}</p>{/if}
      {#if me.admin}
        <div class="actions">
          <button aria-disabled={testing} onclick={test}>
            <Steady text={testing ? 'Testing…' : 'Test connection'} fits={['Test connection', 'Testing…']} />
          </button>
        </div>
        <p role="status" class={status.lastTest?.ok ? 'ok' : 'fire'}>
          {#if status.lastTest && !testing}
            {const { ok, detail } = $derived(status.lastTest)}
            Last test {ok ? 'passed' : 'failed'}{detail === note ? '' : `: ${detail}`}
          {/if}
        </p>
        <small>Checks that a ticket would open with the saved settings. It opens no ticket.</small>
        <Problem text={sending.error} />
      {/if}
    </div>
  </section>
{/if}
