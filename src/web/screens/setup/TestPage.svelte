<!-- Pages the viewer, and shows the delivery and the acknowledgement as they happen. -->
<script lang="ts">
  import { AlertService, AlertState, PagerAction, type ProofLine } from '$proto/alert_pb';
  import type { Contact } from '$proto/contact_pb';
  import { DoctorCheck } from '$proto/doctor_pb';
  import { client } from '../../api/client';
  import { moment, timeOfDay } from '../../api/time';
  import Icon from '../../parts/Icon.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { Sending } from '../../parts/sending.svelte';
  import { me } from '../../shell/who.svelte';
  import { findings } from '../dashboard/findings';
  import { TEST_SUMMARY, testPage } from './progress';

  const { contacts, passed }: { contacts: Contact[]; passed: boolean } = $props();
  const alerts = client(AlertService),
    sending = new Sending();
  const alert = $derived($testPage.data?.alert);
  const advice = $derived(
    $findings.data?.groups.some(({ finding }) => finding?.check === DoctorCheck.PUBLIC_URL)
      ? 'A phone cannot open its link until the server has a public URL, so acknowledge here once it arrives.'
      : 'Open the link in the message and choose “I am coming”.',
  );

  const send = () =>
    sending.run(async () => {
      if (alert && alert.state !== AlertState.RESOLVED) await alerts.resolveAlert({ alertId: alert.id });
      await alerts.callPeople({ targets: [`user:${me.name}`], why: TEST_SUMMARY });
    });

  function describe({ record, description, fault }: ProofLine) {
    const address = contacts.find(({ id }) => id === record?.contactId)?.address ?? 'you';
    switch (record?.action) {
      case PagerAction.TRIGGERED:
        return 'Test page triggered';
      case PagerAction.SENT:
        return `Sent to ${address} through ${record.provider}`;
      case PagerAction.DELIVERED:
        return `Delivered to ${address}`;
      case PagerAction.ACKNOWLEDGED:
        return 'Acknowledged';
      case PagerAction.FAILED:
      case PagerAction.HELD:
        return description;
      default:
        return fault ? description : '';
    }
  }
</script>

<div role="status">
  {#if passed}
    <div class="notice ok">
      <Icon name="check" />
      <p><b>Paging works.</b> The page was sent and you acknowledged it.</p>
    </div>
  {:else if alert?.state === AlertState.TRIGGERED}
    <div class="notice">
      <Icon name="clock" />
      <p><b>Waiting for your acknowledgement.</b> {advice}</p>
    </div>
  {:else}
    <p>
      {contacts.length
        ? `The test follows your notification rules for ${contacts.map(({ address }) => address).join(', ')}.`
        : 'Add a contact method first.'}
    </p>
  {/if}
</div>
{#if $testPage.data}
  <ol class="log">
    {#each $testPage.data.lines.filter(describe) as line (line.seq)}
      <li class={{ fire: line.fault || line.record?.action === PagerAction.FAILED }}>
        <time>{timeOfDay(moment(line.at), true)}</time><bdi>{describe(line)}</bdi>
      </li>
    {/each}
  </ol>
{/if}
<Problem text={sending.error || $testPage.error} />
<div class="actions">
  {#if passed}<a class="button go" href="/">Go to dashboard</a>{/if}
  <button class={{ go: !alert }} disabled={!contacts.length} aria-disabled={sending.busy} onclick={send}>
    <Icon name="send" />{alert ? 'Send again' : 'Send test page'}
  </button>
  {#if alert?.state === AlertState.TRIGGERED}
    <button onclick={() => sending.run(() => alerts.acknowledgeAlert({ alertId: alert.id }))}>Acknowledge here</button>
  {:else if !passed}<small>Only you are paged.</small>{/if}
</div>
