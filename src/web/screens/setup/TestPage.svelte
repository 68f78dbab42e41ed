<!-- Triggers a test alert on a service, and shows the delivery and the acknowledgement as they happen. -->
<script lang="ts">
  import { AlertService, AlertSeverity, AlertState, PagerAction, type ProofLine } from '$proto/alert_pb';
  import type { Contact } from '$proto/contact_pb';
  import { DoctorCheck } from '$proto/doctor_pb';
  import type { Service } from '$proto/service_pb';
  import { firstUnnotified, notNotifiedText } from '../../api/alert';
  import { client } from '../../api/client';
  import { moment, timeOfDay } from '../../api/time';
  import Icon from '../../parts/Icon.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { Sending } from '../../parts/sending.svelte';
  import { resourceName } from '../../shell/names.svelte';
  import { setup } from '../../shell/Reminders.svelte';
  import { me, nameOf } from '../../shell/who.svelte';
  import { findings } from '../dashboard/findings';
  import { canRingMuted } from '../me/phones';
  import { ARRIVAL_NOTE, TEST_SOURCE, testPage } from './progress';
  import TestRoute from './TestRoute.svelte';

  const { service, contacts }: { service: Service; contacts: Contact[] } = $props();
  const alerts = client(AlertService),
    sending = new Sending();
  const signal = $derived({
    summary: `Test page from ${nameOf(me.name)}`,
    source: TEST_SOURCE,
    severity: AlertSeverity.CRITICAL,
    test: true,
  });
  let reachable = $state(false);
  const test = $derived($testPage.data);
  const waiting = $derived(test?.alert.state === AlertState.TRIGGERED);
  const advice = $derived(
    $findings.data?.all.some(({ check }) => check === DoctorCheck.PUBLIC_URL)
      ? 'Its Acknowledge link opens only on the server’s machine until you set a public URL, so confirm here once it arrives.'
      : 'Open the link in the message and choose Acknowledge.',
  );

  const send = () =>
    sending.run(async () => {
      if (test && test.alert.state !== AlertState.RESOLVED) await alerts.resolveAlert({ alertId: test.alert.id });
      await alerts.triggerAlert({ service: service.name, signal });
    });

  const confirm = (alertId: string) =>
    sending.run(async () => {
      if (waiting) await alerts.acknowledgeAlert({ alertId });
      await alerts.addAlertNote({ alertId, text: ARRIVAL_NOTE });
    });

  function describe({ record, description, fault }: ProofLine) {
    const recipient = contacts.find(({ id }) => id === record?.contactId)?.address ?? nameOf(record?.users[0] ?? '');
    switch (record?.action) {
      case PagerAction.TRIGGERED:
        return `Test alert triggered on ${resourceName('service', record.service)}`;
      case PagerAction.SENT:
        return `Sent to ${recipient} through ${resourceName('provider', record.provider)}`;
      case PagerAction.DELIVERED:
        return `Delivered to ${recipient}`;
      case PagerAction.RESOLVED:
        return 'Test alert resolved';
      case PagerAction.ACKNOWLEDGED:
      case PagerAction.SUPPRESSED:
      case PagerAction.FAILED:
      case PagerAction.HELD:
        return description;
      default:
        return fault ? description : '';
    }
  }
</script>

<TestRoute {service} {signal} bind:reachable />
<div role="status" class={{ off: !test }}>
  {#if test?.evidence}
    <div class="notice ok">
      <Icon name="check" />
      <p><b>Paging works.</b> {test.evidence}</p>
    </div>
  {:else if test?.alert.state === AlertState.SILENCED}
    <div class="notice warn">
      <Icon name="mute" />
      <p><b>The test alert pages nobody.</b> It is silenced, or waiting for a cause.</p>
    </div>
  {:else if test && waiting}
    <div class="notice">
      <Icon name="clock" />
      {#if test.sent}<p><b>Waiting for the acknowledgement.</b> The provider has accepted the page. {advice}</p>
      {:else}<p><b>Nothing has been sent yet.</b> {notNotifiedText(firstUnnotified(test.alert, me.name))}</p>{/if}
    </div>
  {:else if test}
    <div class="notice warn">
      <Icon name="warning" />
      {#if test.sent}
        <p><b>Did the page arrive?</b> The provider accepted it, but nobody responded from the message.</p>
      {:else}<p><b>The test ended before a page was sent.</b> Send it again.</p>{/if}
    </div>
  {/if}
</div>
{#if test}
  <ol class="log">
    {#each test.lines.filter(describe) as line (line.seq)}
      <li class={{ fire: line.fault || line.record?.action === PagerAction.FAILED }}>
        <time>{timeOfDay(moment(line.at), true)}</time><bdi>{describe(line)}</bdi>
      </li>
    {/each}
  </ol>
{/if}
<Problem text={sending.error || $testPage.error} />
<div class="actions">
  {#if test?.evidence}
    {#if contacts.some(({ channel }) => canRingMuted(channel))}
      <a class="button" href="/me?muted=1" onclick={() => (setup.active = true)}>Test on your muted phone</a>
    {/if}
  {:else if test?.sent}
    <button aria-disabled={sending.busy} onclick={() => confirm(test.alert.id)}><Icon name="check" />It arrived</button>
  {/if}
  <button class={{ go: !test }} disabled={!reachable} aria-disabled={sending.busy} onclick={send}>
    <Icon name="send" />{test ? 'Send again' : 'Send test page'}
  </button>
  {#if !test?.evidence}<small>
      The test does not escalate. It ends when it is acknowledged, or after 15 minutes.
    </small>{/if}
</div>
