<!-- A problem's self-monitoring alert and runbook, and the dialog that accepts the problem for a time. -->
<script lang="ts">
  import { DoctorService, type DoctorFinding } from '$proto/doctor_pb';
  import { client } from '../../api/client';
  import { local, MINUTE, moment, wire } from '../../api/time';
  import Dialog from '../../parts/Dialog.svelte';
  import { me } from '../../shell/who.svelte';

  const { finding, title }: { finding: DoctorFinding; title: string } = $props();
  const HOURS = { '1 hour': 1, '12 hours': 12, '1 day': 24, '1 week': 168, '30 days': 720, '90 days': 2160 };
  let asking = $state(false),
    hours = $state(24);
  const submit = () =>
    client(DoctorService).acceptProblem({ alertId: finding.alertId, duration: wire(hours * 60 * MINUTE) });
</script>

<div class="row wrap">
  <a class="button compact" href="/alerts/{finding.alertId}">Open {finding.alertId}</a>
  <a class="button compact" href="/{finding.runbook}" target="_blank">Runbook</a>
  {#if finding.acceptedUntil}<span>Accepted until {local(moment(finding.acceptedUntil))}</span>{/if}
  {#if me.responds}
    <button class="compact" onclick={() => ([asking, hours] = [true, 24])}>
      {finding.acceptedUntil ? 'Change' : 'Accept problem'}
    </button>
  {/if}
</div>
{#if asking}
  <Dialog title="Accept problem" verb={hours ? 'Accept' : 'Stop accepting'} {submit} onclose={() => (asking = false)}>
    <p><b>{title}</b></p>
    <p>Its alert is resolved. A new alert opens if the problem becomes urgent, or still exists after this time.</p>
    <label>
      Accept for
      <select bind:value={hours}>
        {#each Object.entries(HOURS) as [text, value] (value)}<option {value}>{text}</option>{/each}
        {#if finding.acceptedUntil}<option value={0}>No longer</option>{/if}
      </select>
    </label>
  </Dialog>
{/if}

<style>
  .row {
    width: 100%;
    margin-left: 2.75rem;
    font-size: var(--small);
  }
</style>
