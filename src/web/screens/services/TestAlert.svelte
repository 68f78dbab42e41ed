<!-- Opens a real alert on a service, after naming who will be paged. -->
<script lang="ts">
  import { AlertService, AlertSeverity } from '$proto/alert_pb';
  import { client } from '../../api/client';
  import { query } from '../../api/live';
  import { local, moment } from '../../api/time';
  import Dialog from '../../parts/Dialog.svelte';
  import Icon from '../../parts/Icon.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { resourceName } from '../../shell/names.svelte';
  import { me, nameOf } from '../../shell/who.svelte';
  import { causeOf } from '../alerts/alerts';

  const { service, subject }: { service: string; subject?: string } = $props();
  const title = $derived(resourceName('service', service));
  const alerts = client(AlertService);
  const request = $derived({
    service,
    signal: { summary: `Test alert for ${subject ?? title}`, severity: AlertSeverity.CRITICAL },
  });
  let asking = $state(false),
    opened = $state('');

  const forecast = $derived(
    asking
      ? query(
          () => alerts.simulateAlert(request),
          () => false,
        )
      : undefined,
  );

  async function submit() {
    opened = (await alerts.triggerAlert(request)).alert!.id;
  }
</script>

{#if opened}<span role="status"><a class="link" href="/alerts/{opened}">Opened {opened}</a></span>{/if}
{#if me.responds}<button onclick={() => (asking = true)}><Icon name="send" />Send test alert</button>{/if}
{#if asking}
  <Dialog title="Send a test alert?" verb="Send test alert" {submit} onclose={() => (asking = false)}>
    <p>This opens a critical alert on <bdi>{title}</bdi>, which escalates until someone acknowledges or resolves it.</p>
    <Problem text={$forecast?.error} />
    {#if $forecast?.data}
      {const { people, shadow, holds, service: target } = $derived($forecast.data)}
      {const paged = $derived([...new Set(people.map(({ user }) => nameOf(user)))].join(', ') || 'nobody')}
      {const last = $derived(holds.at(-1))}
      {#if target !== service}<p>A route sends it to <bdi>{resourceName('service', target)}</bdi>.</p>{/if}
      {#if shadow}<p><b>It pages nobody,</b> because the service is in shadow mode.</p>
      {:else if last}
        <p><b>It pages nobody now,</b> because of {causeOf(holds[0])}.</p>
        {#if last.endsAt}<p>If it is still open at {local(moment(last.endsAt))}, it pages <bdi>{paged}</bdi>.</p>{/if}
      {:else}<p><b>It pages {paged}.</b></p>{/if}
    {/if}
  </Dialog>
{/if}
