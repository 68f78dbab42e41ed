<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- A private incident, for somebody who is not a member. -->
<script lang="ts">
  import type { Incident } from '$proto/incident_pb';
  import { incidents } from '../../api/cluster';
  import type { Brief } from '../../api/incident';
  import Dialog from '../../parts/Dialog.svelte';
  import { me, nameOf } from '../../shell/who.svelte';
  import Head from './Head.svelte';

  const { brief, incident }: { brief: Brief; incident: Incident } = $props();
  let joining = $state(false);
  const join = () => incidents.addIncidentMembers({ incidentId: incident.id, users: [me.name] });
</script>

<main>
  <Head {incident} status={brief.status}>
    {#if brief.actions.can('join')}<button onclick={() => (joining = true)}>Join as admin</button>{/if}
  </Head>
  <div class="page">
    <div class="notice">
      <p>
        <b>Only its members can read this incident.</b>
        {#if brief.members.length}
          If you need access, ask <bdi>
            {new Intl.ListFormat('en', { type: 'disjunction' }).format(brief.members.map((user) => nameOf(user)))}
          </bdi>.
        {:else}It has no members left. An admin can join it.{/if}
      </p>
    </div>
  </div>
  {#if joining}
    <Dialog title="Join {incident.id}" verb="Join" submit={join} onclose={() => (joining = false)}>
      <p>You become a member, and can read everything. This is recorded, and the other members are notified.</p>
    </Dialog>
  {/if}
</main>
