<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Says what a quiet or private incident withholds, and lets people change that. -->
<script lang="ts">
  import type { Incident } from '$proto/incident_pb';
  import type { Actions } from '../../api/actions';
  import { incidents } from '../../api/cluster';
  import { isOpen, isPrivate, numberOf } from '../../api/incident';
  import { typeNumber, type Questionnaire } from '../../parts/Questions.svelte';
  import { offer } from '../../shell/actions.svelte';
  import { asCommander, type Ask } from './command';
  import Members from './Members.svelte';

  const { incident, members, actions, ask }: { incident: Incident; members: string[]; actions: Actions; ask: Ask } =
    $props();
  let managing = $state(false);

  const recipients = (): Questionnaire['extra'] =>
    isOpen(incident)
      ? {
          load: () => import('./Recipients.svelte'),
          props: () => ({ severity: incident.severity, services: incident.services }),
        }
      : undefined;

  const announce = (): Questionnaire => ({
    title: `Announce ${incident.id}`,
    text: isOpen(incident)
      ? 'Stakeholders, chat and webhooks get the incident as it is now, and all later updates. Stakeholders can also read the earlier sitreps.'
      : 'The incident is resolved, so nothing is sent now. Stakeholders can then get its post-mortem.',
    verb: 'Announce',
    fields: [],
    extra: recipients(),
    submit: () => incidents.announceIncident(asCommander(incident)),
  });

  const disclose = (): Questionnaire => ({
    title: `Open ${incident.id} to everyone`,
    text: 'Every user will be able to read the whole incident, including all earlier titles, notes and sitreps.',
    verb: 'Open to everyone',
    fields: [typeNumber(numberOf(incident.id))],
    extra: recipients(),
    submit: () => incidents.discloseIncident(asCommander(incident)),
  });

  const lift = $derived(
    isPrivate(incident)
      ? { label: 'Open to everyone', cli: `incident disclose ${numberOf(incident.id)}`, run: () => ask(disclose) }
      : { label: 'Announce', cli: `incident announce ${numberOf(incident.id)}`, run: () => ask(announce) },
  );
  const lifts = $derived(actions.can(isPrivate(incident) ? 'disclose' : 'announce'));
  offer(() => [lifts && lift]);
</script>

<div class="notice">
  {#if isPrivate(incident)}
    <p><b>Only members can read this incident.</b> Others see its people, times and alerts.</p>
    <button class="compact" onclick={() => (managing = true)}>Members ({members.length})</button>
  {:else}
    <p>
      <b>This incident is not announced.</b> Every user can read it, but stakeholders, chat and webhooks get nothing.
    </p>
  {/if}
  {#if lifts}<button class="compact" onclick={lift.run}>{lift.label}</button>{/if}
</div>
{#if managing}<Members {incident} {members} {actions} onclose={() => (managing = false)} />{/if}
