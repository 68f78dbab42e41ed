<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- The delivery status of a saved webhook or stakeholder, and its test button. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { OutboundStatus } from '$proto/webhook_pb';
  import { query } from '../../api/live';
  import { changes } from '../../api/words';
  import Problem from '../../parts/Problem.svelte';
  import { Sending } from '../../parts/sending.svelte';
  import Steady from '../../parts/Steady.svelte';
  import { statusCell } from './common';

  interface Props {
    read: () => Promise<{ disabled: boolean; condition?: OutboundStatus } | undefined>;
    test?: () => Promise<unknown>; // absent without permission
    hint: string;
    children?: Snippet<[OutboundStatus]>;
  }
  const { read, test, hint, children }: Props = $props();
  const item = query(() => read(), changes('webhook', 'stakeholder'), 2000),
    sending = new Sending();
  const status = $derived($item.data?.condition);
  const testing = $derived(sending.busy || !!status?.pendingTests);
  const send = () => testing || sending.run(() => test!().then(item.reload));
</script>

{#if $item.data && status}
  {const { text, tone, note } = $derived(statusCell($item.data))}
  <section class="card">
    <header>
      <h2 class="grow">Deliveries</h2>
      <span class="badge {tone}">{text}</span>
    </header>
    <div class="body stack">
      {#if note}<p><bdi>{note}</bdi></p>{/if}
      <dl class="stats">
        <div>
          <dt>Delivered</dt>
          <dd>{status.delivered}</dd>
        </div>
        <div>
          <dt>Pending</dt>
          <dd>{status.pending}</dd>
        </div>
        <div>
          <dt>Failed</dt>
          <dd>{status.dropped}</dd>
        </div>
      </dl>
      {#if test}
        <div class="actions">
          <button aria-disabled={testing} onclick={send}>
            <Steady text={testing ? 'Sending…' : 'Send test'} fits={['Send test', 'Sending…']} />
          </button>
          <span role="status" class={status.lastTest?.ok ? 'ok' : 'fire'}>
            {#if status.lastTest && !testing}Last test {status.lastTest.ok ? 'delivered' : 'failed'}{/if}
          </span>
        </div>
        <small>{hint}</small>
        <Problem text={sending.error} />
      {/if}
    </div>
  </section>
  {@render children?.(status)}
{/if}
