<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- One hotline: whom it rings, its calls, and the URLs for the provider. -->
<script lang="ts">
  import { HotlineCallState, HotlineService } from '$proto/hotline_pb';
  import { client } from '../../api/client';
  import { query } from '../../api/live';
  import { changes } from '../../api/words';
  import Copy from '../../parts/Copy.svelte';
  import Name from '../../parts/Name.svelte';
  import None from '../../parts/None.svelte';
  import PageHead from '../../parts/PageHead.svelte';
  import Problem from '../../parts/Problem.svelte';
  import When from '../../parts/When.svelte';
  import { resourceName } from '../../shell/names.svelte';
  import { publicBase } from '../integrations/integrations';
  import Badge from '../monitoring/Badge.svelte';
  import { mayManage } from '../monitoring/status';
  import { hotlineStatus } from './status';

  const { name }: { name: string } = $props();
  const FEW = 10,
    MANY = 1000,
    REFRESH_MS = 5000; // calls are not events
  const api = client(HotlineService);
  let pageSize = $state(FEW);
  const answer = query(() => api.getHotline({ name }), changes('hotline'), REFRESH_MS);
  const calls = query(() => api.listHotlineCalls({ name, pageSize }), changes('hotline'), REFRESH_MS);
  const base = publicBase();
  const hotline = $derived($answer.data?.hotline);
  const path = $derived(hotline?.condition?.webhookPath ?? '');
  const url = $derived(`${$base.data ?? location.origin}${path}`);
  const people = (users: string[]) => users.map((user) => resourceName('user', user)).join(', ');

  function showMore() {
    pageSize = MANY;
    calls.reload();
  }
</script>

<main class="page">
  <PageHead title={hotline?.displayName || name} parent={['Integrations', '/integrations']}>
    {#if hotline && mayManage(hotline)}<a class="button" href="/hotlines/{name}/edit">Edit</a>{/if}
  </PageHead>
  <Problem text={$answer.error} />
  {#if hotline?.condition}
    {#if hotline.condition.problem}<p class="notice warn">Calls fail, because {hotline.condition.problem}.</p>{/if}
    {#if hotline.condition.skips.length}
      <p class="notice warn">
        <span>Calls skip people without a voice contact method: <bdi>{people(hotline.condition.skips)}</bdi></span>
      </p>
    {/if}
    <section class="card" aria-label="Status">
      <dl class="body stats">
        <div>
          <dt>Status</dt>
          <dd><Badge {...hotlineStatus(hotline)} /></dd>
        </div>
        {#if hotline.phoneNumber}
          <div>
            <dt>Number</dt>
            <dd><a class="link" href="tel:{hotline.phoneNumber}">{hotline.phoneNumber}</a></dd>
          </div>
        {/if}
        <div>
          <dt>Rings now, in order</dt>
          <dd><bdi>{people(hotline.condition.rings) || 'Nobody'}</bdi></dd>
        </div>
        <div>
          <dt>Service</dt>
          <dd><a class="link" href="/services/{hotline.service}"><Name kind="service" id={hotline.service} /></a></dd>
        </div>
      </dl>
    </section>
    <section class="card" aria-label="Calls">
      <header><h2>Calls</h2></header>
      <ul class="list">
        {#each $calls.data?.calls ?? [] as call (call.id)}
          <li>
            <div class="grow">
              {#if call.caller}<a class="link" href="tel:{call.caller}">{call.caller}</a>{:else}Withheld number{/if}
              <small>
                <When at={call.calledAt} /> ·
                <bdi>
                  {call.answeredBy ? `Taken by ${people([call.answeredBy])}` : `Rang ${people(call.rung) || 'nobody'}`}
                </bdi>
              </small>
              {#if call.transcript}<p dir="auto">{call.transcript}</p>{/if}
            </div>
            {#if call.recordingUrl}<a class="link" href={call.recordingUrl} target="_blank" rel="noreferrer">
                Listen
              </a>{/if}
            {#if call.alertId}<a class="link" href="/alerts/{call.alertId.replace('ALT-', '')}">{call.alertId}</a>{/if}
            {#if call.state === HotlineCallState.ANSWERED}<Badge text="Answered" tone="ok" />
            {:else if call.state === HotlineCallState.VOICEMAIL}<Badge text="Voicemail" tone="warn" />
            {:else if call.state === HotlineCallState.MISSED}<Badge text="Missed" tone="fire" />
            {:else}<Badge text="Waiting" tone="dim" />{/if}
          </li>
        {:else}
          <li class="dim">
            <None of={$calls}>No calls in the last 30 days. Connect the number, then call it.</None>
          </li>
        {/each}
      </ul>
      {#if $calls.data?.nextPageToken}
        <footer>
          {#if pageSize === FEW}<button class="compact plain" onclick={showMore}>Show more</button>
          {:else}These are the newest {$calls.data.calls.length}.{/if}
        </footer>
      {/if}
    </section>
    <section class="card" aria-label="Connect the number">
      <header><h2>Connect the number</h2></header>
      <div class="body stack tight">
        <p>
          {path.startsWith('/telnyx')
            ? 'In the Telnyx portal, assign the number to a TeXML application with these URLs.'
            : 'In the Twilio Console, enter these URLs in the number’s voice configuration.'}
          Choose the method POST. The provider must be able to reach them.
        </p>
        <h3>Voice webhook, and its fallback</h3>
        <div class="copy"><code data-technical>{url}</code><Copy text={url} /></div>
        <h3>Status callback</h3>
        <div class="copy"><code data-technical>{url}/status</code><Copy text="{url}/status" /></div>
      </div>
    </section>
  {/if}
</main>

<style>
  .list > li > .grow {
    flex-basis: 16rem;
  }
  dd,
  p {
    overflow-wrap: anywhere;
  }
</style>
