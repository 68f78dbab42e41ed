<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Lists who would get a post without a quorum. Its button submits the surrounding form again, as confirmed. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { on } from 'svelte/events';
  import { PostKind, StakeholderService, type GetRecipientsRequest } from '$proto/stakeholder_pb';
  import { client, explain } from '../api/client';
  import Problem from './Problem.svelte';
  import type { Sending } from './sending.svelte';

  const KINDS: Record<string, PostKind> = {
    DeclareIncident: PostKind.DECLARATION,
    PostSitrep: PostKind.SITREP,
    PostStatus: PostKind.STATUS,
  };
  const props: { sending: Sending } = $props();
  const sending = untrack(() => props.sending);
  const [method, request] = untrack(() => sending.post!);
  const { incidentId, alertId, severity, services } = request as Partial<GetRecipientsRequest>;
  const recipients = client(StakeholderService).getRecipients({
    incidentId,
    alertId,
    severity,
    services,
    postKind: KINDS[method.name],
  });

  // An edit can change the recipients.
  function show(notice: HTMLElement): () => void {
    notice.scrollIntoView({ block: 'center' });
    return on(notice.closest('form')!, 'input', () => (sending.post = undefined));
  }

  function confirm({ currentTarget }: { currentTarget: HTMLButtonElement }): void {
    sending.withoutQuorum = true;
    currentTarget.form!.requestSubmit();
  }
</script>

{#await recipients then { audience, read }}
  {#if audience.length}
    <section class="notice warn" aria-label="Send without a quorum" {@attach show}>
      <div class="stack tight">
        <p><b>Server {read?.node} can send this by itself,</b> to:</p>
        <ul>
          {#each audience as line (line)}<li><bdi>{line}</bdi></li>{/each}
        </ul>
        <p>
          If this server is only cut off, people in other regions may have
          {incidentId ? 'handed over or resolved' : 'declared'} the incident. Messages cannot be recalled.
        </p>
        <p><button type="button" class="danger" onclick={confirm}>Send without quorum</button></p>
      </div>
    </section>
  {/if}
{:catch error}
  <Problem text={explain(error)} />
{/await}

<style>
  ul {
    padding-left: 1.25rem;
    color: var(--ink);
    list-style: disc;
  }
  section button {
    margin-left: 0;
  }
</style>
