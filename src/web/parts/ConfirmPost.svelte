<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Lists who would get a post without a quorum. While it does, the form's main button confirms that post. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { on } from 'svelte/events';
  import { IncidentState } from '$proto/incident_pb';
  import { PostKind, StakeholderService } from '$proto/stakeholder_pb';
  import { client, explain } from '../api/client';
  import type { Call } from '../api/writes';
  import Problem from './Problem.svelte';
  import type { Planned, Sending } from './sending.svelte';

  const KINDS: Record<string, PostKind> = {
    DeclareIncident: PostKind.DECLARATION,
    PostSitrep: PostKind.SITREP,
    PostStatus: PostKind.STATUS,
    OfferRole: PostKind.ROLE_OFFER,
    ClaimRole: PostKind.ROLE,
  };
  const STATES: Record<number, PostKind> = {
    [IncidentState.CONFIRMED]: PostKind.CONFIRMATION,
    [IncidentState.MAJOR]: PostKind.MAJOR,
  };

  // For a write that was refused before the console knew of the lost quorum, or whose form plans nothing.
  function planOf([method, request]: Call): Planned {
    const { incidentId, alertId, severity, services, to } = request as Planned & { to?: number };
    const postKind = method.name === 'ChangeIncidentState' ? STATES[to!] : KINDS[method.name];
    return { incidentId, alertId, severity, services, postKind };
  }

  const props: { sending: Sending; planned?: Planned } = $props();
  const { sending, planned } = untrack(() => ({ ...props }));
  const request = planned ?? untrack(() => planOf(sending.post!));
  const recipients = client(StakeholderService).getRecipients(request);

  // An edit can change the recipients of a post that was not planned.
  function offer(notice: HTMLElement): () => void {
    if (untrack(() => sending.post)) notice.scrollIntoView({ block: 'center' });
    const stop = on(notice.closest('form')!, 'input', () => (sending.post = undefined));
    sending.withoutQuorum = true;
    return () => {
      sending.withoutQuorum = false;
      stop();
    };
  }
</script>

{#await recipients then { audience, read }}
  {#if audience.length}
    <section class="notice warn" aria-label="Send without a quorum" {@attach offer}>
      <div class="stack tight">
        <p><b>Server {read?.node} can send this by itself,</b> to:</p>
        <ul>
          {#each audience as line (line)}<li><bdi>{line}</bdi></li>{/each}
        </ul>
        <p>
          If this server is only cut off, people in other regions may have
          {request.incidentId ? 'handed over or resolved' : 'declared'} the incident. Messages cannot be recalled.
        </p>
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
</style>
