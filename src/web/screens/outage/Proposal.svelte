<!-- One proposed dependency. The service's owner can add it, and anybody can copy it for a configuration file. -->
<script lang="ts">
  import { ServiceService, type DependencyProposal, type Service } from '$proto/service_pb';
  import { numberOf, roomOf } from '../../api/incident';
  import { query } from '../../api/live';
  import { localDate, moment } from '../../api/time';
  import { changes } from '../../api/words';
  import Consequences from '../../forms/Consequences.svelte';
  import Copy from '../../parts/Copy.svelte';
  import Dialog from '../../parts/Dialog.svelte';
  import { mayChange, ownerOf } from '../../shell/teams.svelte';
  import { scalar } from '../cluster/yaml';
  import { services } from '../services/stages';
  import { serviceName } from './words';

  const { proposal }: { proposal: DependencyProposal } = $props();
  const answer = query(() => services.getService({ name: proposal.service }), changes('service'));
  const service = $derived($answer.data?.service);
  // Only one line, because `apply` would clear the fields that a whole entry omits.
  const yaml = $derived(`depends_on: [${proposal.newDependsOn.map(scalar).join(', ')}] # of ${proposal.service}`);

  // The revision is the one at the opening of the dialog, so that a later change by somebody else is not overwritten.
  const requestFor = ({ name, revision, dependsOn }: Service) => ({
    service: { name, revision, dependsOn: [...dependsOn, proposal.dependsOn] },
    updateMask: { paths: ['depends_on'] },
  });
  let request = $state.raw<ReturnType<typeof requestFor>>();
</script>

<li>
  <div class="grow">
    <p><bdi>{proposal.description}</bdi></p>
    <small>
      {localDate(moment(proposal.resolvedAt))} ·
      <a
        class="link"
        href={proposal.incidentId ? roomOf(proposal.incidentId) : `/alerts/${numberOf(proposal.causeId)}`}
      >
        {proposal.incidentId || proposal.causeId}
      </a>
      {#if service && !mayChange(service)}· {ownerOf(service) || 'An admin'} can add it{/if}
    </small>
    <div class="actions">
      {#if service && mayChange(service)}
        <button onclick={() => (request = requestFor(service))}>Add dependency</button>
      {/if}
      <Copy text={yaml} label="Copy YAML" />
    </div>
    {#if request}
      {const [dependent, needed] = $derived([proposal.service, proposal.dependsOn].map(serviceName))}
      <Dialog
        title="Make {dependent} depend on {needed}?"
        verb="Add dependency"
        noDraft
        submit={() => services.updateService(request!)}
        onclose={() => (request = undefined)}
      >
        <p>
          While somebody works on an urgent alert of {needed}, the alerts of {dependent} will wait if they began within 15
          minutes of it and are no more severe.
        </p>
        <Consequences calls={[[ServiceService.method.updateService, request]]} />
        <p class="dim">
          If you manage this service with <code>watchfire apply</code>, put this line into its file instead:
          <code data-technical>{yaml}</code>
        </p>
      </Dialog>
    {/if}
  </div>
</li>

<style>
  p {
    overflow-wrap: anywhere;
  }
</style>
