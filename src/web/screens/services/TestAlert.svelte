<!-- Opens a real alert on a service, after naming who will be paged. -->
<script lang="ts">
  import { AlertService, AlertSeverity } from '$proto/alert_pb';
  import { client, explain } from '../../api/client';
  import Dialog from '../../parts/Dialog.svelte';
  import Icon from '../../parts/Icon.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { resourceName } from '../../shell/names.svelte';
  import { me, nameOf } from '../../shell/who.svelte';

  const { service, subject }: { service: string; subject?: string } = $props();
  const title = $derived(resourceName('service', service));
  const alerts = client(AlertService);
  const request = $derived({
    service,
    signal: { summary: `Test alert for ${subject ?? title}`, severity: AlertSeverity.CRITICAL },
  });
  let asking = $state(false),
    opened = $state('');

  async function submit() {
    opened = (await alerts.triggerAlert(request)).alert!.id;
  }
</script>

{#if opened}<span role="status"><a class="link" href="/alerts/{opened}">Opened {opened}</a></span>{/if}
{#if me.responds}<button onclick={() => (asking = true)}><Icon name="send" />Send test alert</button>{/if}
{#if asking}
  <Dialog title="Send a test alert?" verb="Send test alert" {submit} onclose={() => (asking = false)}>
    <p>This opens a critical alert on <bdi>{title}</bdi>, which escalates until someone acknowledges or resolves it.</p>
    {#await alerts.simulateAlert(request) then { people, shadow }}
      <p><b>It pages {(!shadow && [...new Set(people.map(({ user }) => nameOf(user)))].join(', ')) || 'nobody'}.</b></p>
    {:catch error}<Problem text={explain(error)} />{/await}
  </Dialog>
{/if}
